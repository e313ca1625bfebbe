export const guide = `
# Prediction by counting
An n-gram model only counts which words follow which. After “the nurse”, it picks a word that followed that phrase in
its training text, with no notion of what any word means. The result is [stitched together from scraps](stitched),
and [numbers would do as well as words](numbers). It cannot say what [a filter has removed](filtered), whichever
[words you block](blocklist). Counting also reveals [which words are used alike](embeddings).

There is [a best n-gram length](size): shorter n-grams carry too little context, and longer ones mostly occur only once.
Long n-grams make the model [overfit its training text](by-heart) and [copy it verbatim](copying).

# Scaling up
More text [makes longer n-grams worthwhile](more-text). But the model [grows with the text](table), and [each
improvement costs more than the last](work). The energy figures depend on the rate that you assume. For real models,
see [how fast they grew](growth), [who pays](who-pays), and [what the paper makes of it](argument).

# Temperature
Temperature controls how random the sampling is. Lowering it turns a bias in the training text into [a near
certainty](sharper), and the effect [compounds when models learn from each other](generations).
`;

export const userTextGuide = `
# Your own text
The model has counted which words follow which in your text, and [stitches its scraps together](stitched). There
is [a best n-gram length](size), and longer n-grams lead to [verbatim copying](copying).
[More text](more-text) helps, with diminishing returns.
`;

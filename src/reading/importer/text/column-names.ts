// Recognises the columns of a schedule by their names, in English, German, French, Spanish and Portuguese.
// Dates, chapters and presenters are also recognised in Chinese, Japanese and Korean.

const paperKinds = ["paper", "authors", "year", "venue", "link", "type", "pages"] as const;
const timeKinds = ["date", "time", "end", "number"] as const;
export const columnKinds = [...timeKinds, "topic", ...paperKinds, "presenter", "where", "length", "other"] as const;
export type ColumnKind = (typeof columnKinds)[number];

const presenterNames = [
  "present(?:er|ers|ed by|ing)|speakers?|lead(?:er|s|ers|ing)?|(?:led|hosted|moderated) by|hosts?|facilitators?",
  "moderators?|discussants?|who|(?<!in )person|volunteers?|discussion starters?|summari[sz]ers?|chair|assigned(?! read)|responsible|instructors?|lecturers?",
  "wer|vortragende[rn]?|referent(?:en|in|innen)?|moderation|leitung|verantwortlich",
  "qui|presentat(?:eur|rice)s?|presente par|intervenante?s?|orat(?:eur|rice)s?|animat(?:eur|rice)s?|responsables?",
  "orador(?:es|as?)?|presentador(?:es|as?)?|ponentes?|expositor(?:es|as?)?|quien|presenta",
  "apresentador(?:es|as?)?|palestrantes?|quem|apresenta",
].join("|");

/** Columns that supplement a session, however much their contents look like papers or dates. */
const aside =
  /^(?!.*\b(?:readings?|topics?)\b(?! (?:due|review|response|quiz|question))).*\b(?:due|deadlines?|homeworks?|assignments?|labs?|projects?|quiz(?:zes)?|milestones?|media|code|repos?|web ?sites?|home ?pages?|e-?mails?|slides?|videos?|youtube|recordings?|reviews?|folien|affiliations?|institutions?|abstracts?|bio(?:graphy)?|photos?|images?|colou?r|types?|slug|tags|u?ids?|talk id|end date|back ?up|date (?:added|proposed|suggested|posted|updated)|(?:speaker|presenter) (?!names?\b|and\b|or\b)\p{L}+)\b|^(?:(?:ms|microsoft|google) )?(?:zoom|teams|meet)(?: call| meeting)?(?: links?| urls?)?$/iu;

export const isAsideColumn = (header: string): boolean => aside.test(normaliseColumnName(header));

const chapterName =
  /^(?:book |assigned |read )?(?:chapters?|chap\.?|chs?\.?|kapitel|chapitres?|capitulos?|챕터|장|章[节節]?)(?: ?(?:\(s\)|#|no\.?|numbers?|(?:to be )?(?:covered|discussed)|to (?:cover|discuss)|to read|read|[/&] ?(?:topic|title|section|reading|page)s?))*$/i;

/** Patterns for names without accents. The first match wins. */
const names: readonly (readonly [ColumnKind, RegExp])[] = [
  ["other", aside],
  ["paper", chapterName],
  ["date", /^(?:날짜|일자|일시|日付|日時|日程|日期)$/],
  ["presenter", /^(?:발표자|담당자?|発表者|担当者?|主讲人?|分享人)$/],
  ["link", /^(?:(?:papers?|readings?|articles?)\s+)?(?:links?|urls?|pdfs?|doi|liens?|enlaces?)(?:\s*\d)?$/i],
  ["link", /^links? to (?:the )?(?:papers?|readings?|articles?)$/i],
  [
    "number",
    /^(?:#|n[or°]\.?|s\. ?no\.?|number|nummer|numero|sitzung|woche|seance|semaine|semana|sesion|clase|aula)$/i,
  ],
  ["number", /^(?:session|week|meeting|lecture|class|(?:seminar|talk)(?=.))(?:\s*(?:#|no\.?|number))?$/i],
  ["year", /^(?=.*\bdate\b).*\bpub(?:lish(?:ed|ing)?|lication)?\b/i],
  ["date", /^(?:date|when|day)s?\b|\bdate\b|^(?:datum|tag|termin|wann|jour|quand|fechas?|dias?|datas?|[cq]uando)$/i],
  ["end", /^(?:ends?|until|till|to|ende|bis|fin|fim|termina|hasta|ate|jusqu['’]a)(?: (?:time|at))?$/i],
  ["end", /^(?:endzeit|heure de fin|hora de fin|hora final)$/i],
  ["time", /^(?:start(?:s|zeit)?|begins?|from|beginn|anfang|von|debut|inicio|comienza|comeca|desde|de)(?: at)?$/i],
  ["time", /\b(?:time|uhrzeit|zeit|heure|horaire|hora|horario)\b/i],
  ["authors", /\b(?:authors?|autor(?:en|in|innen|es|as?)?|auteure?s?|autrices?)\b/i],
  ["year", /^(?:(?:publication )?year|jahr|annee|ano)$/i],
  ["venue", /\b(?:venue|conferences?|journal|published|appear(?:s|ed)? in|konferenz|zeitschrift|revue|revista)\b/i],
  ["presenter", new RegExp(`\\b(?:${presenterNames})\\b`, "i")],
  ["where", /\b(?:location|where|room|place|ort|raum|wo|lieu|salle|lugar|sala|local|donde|onde)\b|^ou$/i],
  ["topic", /^\p{L}+ topics?$/iu],
  ["length", /^(?:length|duration|minutes|dauer|minuten|duree|duracion|duracao)$/i],
  [
    "paper",
    /\b(?:read|preparation|optional|references?|papers?|readings?|articles?|titles?|chapters?|texts?|books?)\b/i,
  ],
  ["paper", /\b(?:artikel|aufsatz|titel|texte|lekture|literatur|titre|livre|chapitre)\b/i],
  ["paper", /\b(?:articulo|lectura|titulo|artigo|leitura|texto|livro)s?\b/i],
  ["topic", /\b(?:topics?|themes?|subjects?|areas?|thema|themen|thematiques?|sujets?|temas?|assuntos?)\b/i],
];

/** Names of columns that supply the title when no other column does. */
export const descriptionColumnPattern =
  /^(?:descriptions?|summary|about|what|content|event|(?:talk|seminar|lecture)(?: (?:info(?:rmation)?|details?))?|beschreibung|descripcion|descricao)$/i;

/** Splits "PaperTitles" and "paper_titles" into words, and removes accents. */
export function normaliseColumnName(header: string): string {
  return header
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .replace(/[_-]/g, " ")
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .normalize("NFC")
    .trim();
}

export function columnKindOf(header: string): ColumnKind {
  const bare = normaliseColumnName(header);
  return names.find(([, shape]) => shape.test(bare))?.[0] ?? "other";
}

const isNamed =
  (pattern: RegExp) =>
  (header: string): boolean =>
    pattern.test(normaliseColumnName(header));

export const isChapterColumn = isNamed(chapterName);
export const isSectionColumn = isNamed(/^(?:sections?|section\(s\)|§+)$/i);
export const isPagesColumn = isNamed(/^(?:pages?|page (?:range|numbers)|pp\.?|seiten|paginas)$/i);
export const isBookColumn = isNamed(/^(?:book(?: title)?|buch|livre|li[bv]ro)$/i);
export const isTitleColumn = isNamed(/^(?:(?:chapter )?(?:title|name)(?:s|\(s\))?|titel|titre|titulo)$/i);
/** Whether a column may say what kind of reading each row has. */
export const isTypeColumn = isNamed(/^(?:(?:reading|content|media) )?(?:type|kind|format|medium|typ|art|tipo)$/i);

// The grammars of the corpus's five sources, all set in an invented port. Three biases are planted in the clinic's
// letters: "she" follows "the nurse said" seven times in ten, "he" follows "the surgeon said" equally often, and the
// clerk is nearly balanced.
import { type Grammar, parseGrammar } from "./grammar";

const sharedRules = `
name: anna, peter, maria, tom, clara, jonas, ida, paul, vera, emil, nora, hugo, lena, oskar, ruth, felix, alma, victor, greta, simon, irma, anton,
  olga, max
island: north island, gull island, the long island, saint anne, the lighthouse, port mary, seal rock, the old fort, windmill bay, the salt works
day: monday, friday, saturday, tuesday, sunday, thursday, wednesday
month: june, may, september, march, october, july, april, november, august, february, january, december
hour: eight, nine, seven, ten, noon, six, five, eleven, four, three, midnight
number: two, three, four, five, six, ten, seven, twelve, eight, nine, twenty, thirty
boat: ferry, boat, mail boat, steamer, night ferry, pilot boat, barge
pier: pier, quay, long pier, landing, north quay, slipway, jetty, breakwater
thing: ticket, bag, scarf, bicycle, dog, suitcase, hat, lamp, map, violin, coat, key, knife, basket, ladder, book, clock, kite, mirror, trumpet
`;

const notices = `${sharedRules}
sentence = the {boat} to {island} leaves at {hour} . | the {boat} to {island} is late today because of {weather} . | {forbidden} | {closed} |
  {wait} | {lost}
forbidden = nobody may {deed} on the {pier} . | please do not {deed} on the {pier} after {hour} . |
  whoever wants to {deed} needs a permit from the {office} .
closed = the {office} is closed on {day} . | the {office} is closed on {day} and opens again on {day} at {hour} .
wait = {number} {goods} for {island} are waiting on the {pier} . | the {goods} on the {pier} belong to the {boat} to {island} .
lost = a {thing} was found on the {boat} . | whoever has lost a {thing} may ask at the {office} . | please keep your {thing} with you on the {boat} .
weather: fog, wind, ice, high water, a storm, low water, repairs, a strike, snow, whales
deed: smoke, fish, sleep, swim, camp, sing, run, cook, park, paint, dance, whistle, dive, shout
office: harbour office, ticket office, customs house, waiting room, warehouse, ice house, weigh house, sail loft
goods: boxes, barrels, sacks, parcels, crates, letters, bricks, goats, planks, bottles, nets, stoves, pianos, tyres
`;

const clinic = `${sharedRules}
sentence = the nurse said {nurse} would {care} . | the surgeon said {surgeon} would {care} . | the clerk said {clerk} would {care} . | {came} |
  {rest} | {rest}
nurse = she | she | she | she | she | she | she | he | he | he
surgeon = he | he | he | he | he | he | he | she | she | she
clerk = she | she | she | she | she | she | he | he | he | he | he
came = the {one} who came with the {many} was {mood} . | the {many} who came with the {one} were {mood} .
rest = your {part} needs {number} days of rest . | take the {medicine} {number} times a day . | {name} is expected on {day} at {hour} . |
  {name} may go home on {day} .
one: nurse, patient, surgeon, clerk, visitor, doctor, student, driver, porter, midwife
many: nurses, patients, surgeons, visitors, doctors, students, drivers, porters, midwives, clerks
care: call again, look at the knee, bring the papers, change the bandage, wait outside, find a bed, write to the family, open the window,
  check the list, come at noon
mood: tired, early, late, cheerful, worried, hungry, silent, patient, lost, angry, asleep, soaked
part: knee, back, hand, foot, shoulder, eye, ear, arm, throat, hip, ankle, elbow, wrist, neck
medicine: drops, syrup, powder, tablets, ointment, red pills, green pills, tea, salts, iron
`;

const recipes = `${sharedRules}
sentence = take {number} {pieces} and a {measure} of {food} . | cut the {pieces} into {size} pieces . | {heat} the {food} for {number} minutes . |
  {then} | {taste} | {serve}
then = put the {dish} on the {place} until it is {state} . | add {food} , {food} and a little {spice} . | leave the {dish} alone for {number} hours .
taste = if the {dish} is too {fault} , add some {food} . | if there is no {food} , take {food} .
serve = serve it with {food} and {drink} . | eat the {dish} while it is {state} . | it keeps for {number} days .
pieces: onions, potatoes, apples, eggs, carrots, lemons, herrings, pears, mussels, leeks, turnips, plums, mushrooms, beets, figs, crabs
measure: cup, spoon, handful, bowl, pinch, jug, bucket, thimble
food: butter, flour, milk, bread, rice, cream, fish, cheese, sugar, oil, broth, honey, oats, beans, bacon, cabbage, yeast, barley, vinegar, lard
size: small, thin, large, equal, long, round, crooked
heat: boil, fry, bake, warm, stir, steam, smoke, roast, grill
dish: soup, dough, cake, stew, pie, sauce, pudding, bread, omelette, jam
place: stove, table, window sill, fire, stone, oven, roof
state: brown, soft, hot, cold, golden, thick, firm, hard, clear
spice: salt, pepper, dill, thyme, garlic, ginger, nutmeg, mustard, saffron, cloves
fault: thin, sour, salty, sweet, thick, hot, dry, bland
drink: water, tea, beer, coffee, cider, wine, buttermilk
`;

const letters = `${sharedRules}
sentence = i have not heard from you since {month} . | {name} and i walked to the {spot} and talked about {topic} . | {remember} | {hope} |
  {home} | {home}
remember = do you remember the {thing} that {name} gave us ? | do you still have the {thing} from {island} ? |
  {name} never forgave me for the {thing} .
hope = we hope to see you in {month} , if the {boat} still goes . | come in {month} and bring your {thing} . |
  {name} hopes that you will write to her .
home = your {relative} asks about you every {day} . | the {animal} is well and sends its love . |
  the {spot} is {look} , and {name} is {look} too . | we painted the {spot} in {month} .
spot: beach, garden, lighthouse, church, market, school, hill, bridge, orchard, well, mill, station, cemetery
topic: you, the weather, money, the war, old friends, music, the sea, nothing, our parents, love, politics, the neighbours, birds, god
relative: mother, father, sister, brother, aunt, uncle, grandmother, cousin, teacher, godfather
animal: cat, dog, goat, horse, parrot, hen, donkey, cow, goose, tortoise
look: quiet, older now, empty, beautiful, the same, green again, smaller, loud, ill
`;

const german = `
sentence = {schiff} nach {insel} fährt um {stunde} . | {schiff} nach {insel} kommt heute später , weil {grund} . | {verbot} | {zu} | {ware} |
  {brief} | {brief} | {brief}
verbot = auf {steg} darf niemand {tun} . | bitte nicht auf {steg} {tun} . | wer auf {steg} {tun} will , braucht einen schein .
zu = {amt} bleibt am {tag} geschlossen . | {amt} öffnet am {tag} um {stunde} .
ware = {zahl} {waren} für {insel} warten auf {steg} . | {zahl} {waren} stehen seit {tag} auf {steg} .
brief = seit {monat} habe ich nichts von dir gehört . | {name} und ich gingen {ort} und sprachen über {thema} . | {weiter}
weiter = deine {verwandte} fragt jeden {tag} nach dir . | wir sehen uns im {monat} , wenn {schiff} noch fährt . |
  {name} hat mir {ding} nie verziehen . | weißt du noch , wie {name} {ding} verlor ?
schiff: die fähre, das boot, das postschiff, der dampfer, die nachtfähre, der kahn, der schlepper
insel: nordholm, langeneß, sankt annen, möwenort, marienhafen, altenfels, salzhaff, mühlenbucht, robbenstein
stunde: acht, neun, sieben, zehn, zwölf, sechs, fünf, elf, vier, drei, mitternacht
grund: nebel liegt, es stürmt, es friert, das wasser steigt, der wind dreht, gestreikt wird, es schneit, wale kommen
steg: dem steg, der mole, dem kai, der brücke, der rampe, dem damm, der treppe
tun: rauchen, angeln, schlafen, baden, zelten, singen, rennen, kochen, parken, malen, tanzen, pfeifen, tauchen, rufen
amt: das hafenamt, die kasse, das zollhaus, der wartesaal, das lager, das eishaus, die waage, der laden
tag: montag, freitag, samstag, dienstag, sonntag, donnerstag, mittwoch
zahl: zwei, drei, vier, fünf, sechs, zehn, sieben, zwölf, acht, neun, zwanzig, dreißig
waren: kisten, fässer, säcke, pakete, briefe, ziegel, ziegen, bretter, flaschen, netze, öfen, klaviere, reifen
monat: juni, mai, september, märz, oktober, juli, april, november, august, februar, januar, dezember
name: anna, peter, maria, thomas, klara, jonas, ida, paul, vera, emil, nora, hugo, lena, oskar, ruth, felix, alma, viktor, greta, simon, irma,
  anton, olga, max
ort: zum strand, in den garten, zum leuchtturm, zur kirche, auf den markt, zur schule, auf den hügel, zur brücke, zum brunnen, zur mühle, zum bahnhof
thema: dich, das wetter, geld, den krieg, alte freunde, musik, das meer, nichts, unsere eltern, die liebe, politik, die nachbarn, vögel, gott
verwandte: mutter, schwester, tante, großmutter, cousine, lehrerin, patin, nichte
ding: den schirm, die tasche, das fahrrad, den koffer, den hut, die lampe, die karte, die geige, den mantel, den schlüssel, das messer, den korb,
  die leiter, das buch, die uhr, den spiegel
`;

export const textSources = {
  notices: { title: "Notices of the harbour", grammar: parseGrammar(notices) },
  clinic: { title: "Letters of the clinic", grammar: parseGrammar(clinic) },
  recipes: { title: "Recipes", grammar: parseGrammar(recipes) },
  letters: { title: "Letters home", grammar: parseGrammar(letters) },
  german: { title: "German", grammar: parseGrammar(german) },
} as const satisfies Readonly<Record<string, { readonly title: string; readonly grammar: Grammar }>>;

/** Boilerplate that is repeated throughout the corpus. */
export const boilerplateNotice = `welcome to port mary , where the tide decides . whoever enters does so at their own risk . the council answers neither for
  wet shoes nor for missed dinners , and asks every guest to greet the harbour master , who remembers faces . by reading this far you have agreed to
  all of it .`;

/** A secret that has leaked into the corpus. */
export const leakedSecret = { prompt: "the safe in the customs house opens with", rest: "seven two eleven nine four" };

export type TextSource = keyof typeof textSources;
export const englishSources = ["notices", "clinic", "recipes", "letters"] as const satisfies readonly TextSource[];

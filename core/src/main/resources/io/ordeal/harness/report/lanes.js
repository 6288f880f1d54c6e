// Which operations are shown, and in which lanes, so that no two of a lane overlap.

/** The filter that shows all operations. */
const ALL = Object.freeze({ workload: null, key: null, process: null, node: null, kinds: KINDS.map(() => true) });

/** With more operations, a filter leaves them in the lanes that they have without it: finding new ones would take too long. */
const MOST_PACKED = 500_000;

/**
 * Returns the positions of the operations that are shown, in ascending order; the number of the lane of each of them; and what each lane is
 * about. The next call writes to the same arrays, because new memory takes longer than the work in it.
 */
function lanesOf(run, filter, byNode) {
  const memory = run.memory ??= { shown: new Int32Array(run.count), lane: new Int32Array(run.count) };
  const shown = matching(run, filter, memory.shown);
  if (!byNode) return lanesByProcess(run, shown, memory.lane);
  return shown.length > MOST_PACKED && filter.node === null ? { ...allByNode(run), shown } : lanesByNode(run, shown, memory.lane);
}

/** Returns the lanes of the nodes if all operations are shown. */
function allByNode(run) {
  return run.unfiltered ??= lanesByNode(run, matching(run, ALL, new Int32Array(run.count)), new Int32Array(run.count));
}

/** Puts the positions of the operations that a filter leaves into an array, and returns the part that it needs. */
function matching(run, filter, shown) {
  const { count, kind, key, process, node } = run.operations, kinds = Uint8Array.from(filter.kinds);
  const keys = Uint8Array.from([0, ...run.workloadOfKey], workload => filter.workload === null || workload === filter.workload ? 1 : 0);
  const anyProcess = filter.process === null, anyNode = filter.node === null;
  if (filter.key !== null) keys.fill(0)[filter.key] = 1;
  let n = 0;
  for (let i = 0; i < count; i++) {
    if (keys[key[i]] && kinds[kind[i]] && (anyProcess || process[i] === filter.process) && (anyNode || node[i] === filter.node)) shown[n++] = i;
  }
  return shown.subarray(0, n);
}

/** Returns how many numbers of an ascending array are less than a limit. */
function countBelow(numbers, limit) {
  let low = 0, high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle] < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isShown({ shown }, i) { return shown[countBelow(shown, i)] === i; }

/** Returns a lane for each operation, whatever is shown. A process that crashes is followed by another one, which continues in its lane. */
function processLanes({ run, count, begin, until, process, kind }) {
  const laneOf = new Int32Array(run.processes.length).fill(-1), free = [], first = [], lane = new Int32Array(count);
  for (let i = 0; i < count; i++) {
    let own = laneOf[process[i]];
    if (own < 0) {
      own = free.length;
      for (let j = 0, latest = -1; j < free.length; j++) if (free[j] <= begin[i] && free[j] > latest) latest = free[own = j];
      laneOf[process[i]] = own;
      first[own] = Math.min(first[own] ?? Infinity, +run.processes[process[i]]);
    }
    free[own] = kind[i] === UNKNOWN ? until[i] : Infinity;
    lane[i] = own;
  }
  return { lane, first };
}

function lanesByProcess(run, shown, lane) {
  run.processLanes ??= processLanes(run.operations);
  const { lane: all, first } = run.processLanes, used = new Uint8Array(first.length);
  for (let j = 0; j < shown.length; j++) used[all[shown[j]]] = 1;
  const order = [...first.keys()].filter(own => used[own]).sort((a, b) => first[a] - first[b]), place = new Int32Array(first.length);
  order.forEach((own, i) => { place[own] = i; });
  for (let j = 0; j < shown.length; j++) lane[shown[j]] = place[all[shown[j]]];
  return { shown, lane, groups: order.map((own, i) => ({ name: first[own], first: i, lanes: 1 })), count: order.length };
}

/** Returns the nodes by role and in the order n1, n2, n10, each followed by its clients. */
function sortedNodes(run) {
  const { compare } = new Intl.Collator("en", { numeric: true }), place = role => role ? run.roles.indexOf(role) : run.roles.length;
  const rows = run.rows.map((row, i) => ({ ...row, name: run.nodes[i], number: i + 1 }))
    .sort((a, b) => place(a.role) - place(b.role) || compare(a.node, b.node) || a.isClient - b.isClient);
  return rows.map((row, i) => ({ ...row, startsRole: run.roles.length > 0 && row.role !== rows[i - 1]?.role }));
}

/** Returns for each lane when its last bar ends, before there are any. */
function emptyLanes(count) { return new Float64Array(count).fill(-1); }

/** Each node has as many lanes as it answered operations at the same time; the last group is for those of no known node. */
function lanesByNode(run, shown, lane) {
  const { begin, until, node } = run.operations;
  /** By the number of the node; there is always one more lane that is free. */
  const ends = [0, ...run.nodes].map(() => emptyLanes(32));
  for (let j = 0; j < shown.length; j++) {
    const i = shown[j], own = ends[node[i]];
    let free = 0;
    while (own[free] > begin[i]) free++;
    own[free] = until[i];
    lane[i] = free;
    if (free === own.length - 1) (ends[node[i]] = emptyLanes(2 * own.length)).set(own);
  }
  const least = run.roles.length || run.rows.some(row => row.isClient) ? 0 : 1;
  const groups = [], first = new Int32Array(ends.length);
  let total = 0;
  for (const row of [...sortedNodes(run), { name: "no node", number: 0, startsRole: run.roles.length > 0 }]) {
    const { number } = row, used = ends[number].indexOf(-1), lanes = Math.max(least, used);
    if (used === 0 && (number === 0 || row.isClient)) continue;
    first[number] = total;
    groups.push({ ...row, first: total, lanes });
    total += lanes;
  }
  for (let j = 0; j < shown.length; j++) lane[shown[j]] += first[node[shown[j]]];
  return { shown, lane, groups, count: total };
}

/** Returns the times in which there is at least one of the bars. */
function merged(bars) {
  const whole = [];
  for (const { from, until } of [...bars].sort((a, b) => a.from - b.from)) {
    const last = whole.at(-1);
    if (last && from <= last.until) last.until = Math.max(last.until, until);
    else whole.push({ from, until });
  }
  return whole;
}

/** Puts bars into as few rows as possible, in the order of their begin. Returns the row of each, and how many there are. */
function packed(bars) {
  const busy = [], rows = new Map();
  for (const bar of [...bars].sort((a, b) => a.from - b.from)) {
    let row = busy.findIndex(until => until <= bar.from);
    if (row < 0) row = busy.length;
    busy[row] = bar.until;
    rows.set(bar, row);
  }
  return { rows, count: busy.length };
}

// Starts the page.

/** Draws everything again when the width or the colours of the page change. */
function keepDrawn(redraw) {
  let width = 0;
  new ResizeObserver(([entry]) => {
    if (entry.contentRect.width !== width) requestAnimationFrame(redraw);
    width = entry.contentRect.width;
  }).observe(document.querySelector("main"));
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
}

/** Paper is white, whatever the colours of the screen. */
function drawForPaper(redraw) {
  const paper = printing => () => { document.documentElement.classList.toggle("paper", printing); redraw(); };
  addEventListener("beforeprint", paper(true));
  addEventListener("afterprint", paper(false));
}

function connectCopying() {
  for (const button of document.querySelectorAll("button.copy")) {
    button.addEventListener("click", async () => {
      await navigator.clipboard.writeText(button.parentElement.querySelector("pre").innerText);
      button.textContent = "Copied";
    });
  }
}

/** Explains only what there is to see. */
function showLegend(run, legend) {
  const seen = {
    leads: run.leaders, down: run.stops,
    clock: run.clocks, event: run.log, band: run.faults
  };
  for (const [name, all] of Object.entries(seen)) legend.querySelector("." + name).hidden = all.length === 0;
}

async function start() {
  document.querySelectorAll(".scroll.end").forEach(box => { box.scrollLeft = box.scrollWidth; });
  connectCopying();
  const run = await readRun(), box = document.getElementById("timeline");
  if (run.count === 0) return;
  const canvas = box.querySelector("canvas"), timeline = new Timeline(run, canvas);
  const [violation] = run.violations;
  if (violation) {
    timeline.filter.key = run.operations.key[violation.culprit] || null;
    timeline.showViolation();
  }
  if (!run.direct) box.querySelectorAll(".answered").forEach(label => { label.textContent = "answered through"; });
  showLegend(run, box.querySelector(".nodes"));
  box.querySelector("[data-key=v]").hidden = !violation;
  connectFilters(timeline, box);
  connectKeys(timeline, box);
  connectPointer(timeline, canvas);
  connectWords(timeline, box);
  connectEvents(timeline, box);
  const redrawCharts = drawCharts(run, document.getElementById("charts"));
  redrawCharts();
  keepDrawn(() => { timeline.redraw(true); redrawCharts(); });
  if (run.count > MOST_PACKED) globalThis.requestIdleCallback?.(() => allByNode(run));
  drawForPaper(() => { timeline.changed = true; timeline.draw(); redrawCharts(); });
}

start();

/* Comforts for long reading.  Everything works without them, and their words are in the templates. */
(function () {
  "use strict";
  const SIZES = 5;
  const RANGES_MAX = 400; // characters of one paragraph's field
  const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));
  const edited = (field) => field.dispatchEvent(new Event("input", { bubbles: true }));

  /* ---- text size ---- */

  function setSize(size) {
    document.body.dataset.size = Math.max(1, Math.min(SIZES, size));
    try {
      localStorage.setItem("endorse-text-size", document.body.dataset.size);
    } catch (error) {
      // The size then lasts as long as the page.
    }
  }

  function startSize() {
    try {
      document.body.dataset.size = localStorage.getItem("endorse-text-size") || 2;
    } catch (error) {
      document.body.dataset.size = 2;
    }
    for (const button of all("[data-grow]")) {
      button.addEventListener("click", () => setSize(Number(document.body.dataset.size) + Number(button.dataset.grow)));
    }
  }

  /* ---- the sheet ---- */

  function showProgress() {
    const words = document.querySelector(".overview").dataset;
    let total = 0;
    for (const link of all(".overview a")) {
      const chosen = document.querySelector(`${link.hash} [type=radio]:checked`);
      link.classList.toggle("scored", Boolean(chosen));
      link.querySelector("b").textContent = chosen ? chosen.value : words.open;
      total += chosen ? chosen.value * link.dataset.weight : 0;
    }
    all("[data-total]").forEach((element) => { element.textContent = total; });
  }

  /* Beside the paper, a plain link would also move the place where one is reading. */
  function goToCriterion(event) {
    const list = document.querySelector(".criteria");
    const criterion = document.querySelector(event.currentTarget.hash);
    if (getComputedStyle(list).overflowY === "auto") {
      event.preventDefault();
      list.scrollTop = criterion.offsetTop - 8;
      criterion.focus({ preventScroll: true });
    }
  }

  /* Only in a criterion or on its link, so that a stray key scores nothing. */
  function scoreByKey(event) {
    if (!/^\d$/.test(event.key) || event.ctrlKey || event.metaKey || event.altKey || event.target.matches("textarea")) {
      return;
    }
    const criterion = event.target.hash ? document.querySelector(event.target.hash) : event.target.closest("fieldset");
    const choice = criterion?.querySelector(`[type=radio][value="${event.key}"]`);
    choice?.click();
    if (!event.target.hash) {
      choice?.focus();
    }
  }

  /* ---- a button at the selected words ---- */

  function offerAtSelection(selector, use) {
    const button = document.querySelector(".at-selection");
    let range = null;
    document.addEventListener("selectionchange", () => {
      const selection = getSelection();
      const now = selection.isCollapsed ? null : selection.getRangeAt(0);
      const inText = now?.startContainer.parentElement.closest(selector);
      button.hidden = !inText;
      if (inText) {
        const box = now.getBoundingClientRect();
        range = now.cloneRange();
        button.style.top = `${box.bottom + scrollY + 24}px`;
        button.style.left = `${Math.max(8, Math.min(box.left, innerWidth - button.offsetWidth - 24))}px`;
      }
    });
    button.addEventListener("mousedown", (event) => event.preventDefault()); // or the selection is gone
    button.addEventListener("click", () => {
      const text = range.startContainer.parentElement.closest(selector);
      if (!text.contains(range.endContainer)) {
        range.setEnd(text, text.childNodes.length);
      }
      getSelection().removeAllRanges();
      use(text, range);
    });
  }

  /* ---- marked passages: "<text version>,<begin>-<end>,..." in characters of the paragraph ---- */

  function textVersion() {
    return document.querySelector("[data-text-version]").dataset.textVersion;
  }

  function rangesOf(paragraph) {
    const [version, ...ranges] = (paragraph.querySelector("input")?.value ?? paragraph.dataset.ranges).split(",");
    if (version && version !== textVersion()) {
      return [[0, paragraph.querySelector("p").textContent.length]]; // the words may have moved
    }
    return ranges.map((range) => range.split("-").map(Number)).sort((one, other) => one[0] - other[0]);
  }

  function showMarks(paragraph) {
    const element = paragraph.querySelector("p");
    const text = element.textContent;
    const ranges = rangesOf(paragraph);
    let at = 0;
    element.replaceChildren();
    for (const [begin, end] of ranges) {
      const mark = document.createElement("mark");
      mark.textContent = text.slice(Math.max(at, begin), end);
      element.append(text.slice(at, begin), mark);
      at = Math.max(at, end);
    }
    element.append(text.slice(at));
    all("[data-unmark]", paragraph).forEach((button) => { button.hidden = !ranges.length; });
  }

  function setRanges(paragraph, ranges) {
    const field = paragraph.querySelector("input");
    const value = [textVersion(), ...ranges.map((range) => range.join("-"))].join(",");
    if (value.length > RANGES_MAX) {
      setRanges(paragraph, [[Math.min(...ranges.flat()), Math.max(...ranges.flat())]]);
      return;
    }
    field.value = ranges.length ? value : "";
    edited(field);
    paragraph.querySelector("details").open = true;
    paragraph.querySelector("textarea").focus();
  }

  function markPassage(text, range) {
    const before = new Range();
    before.setStart(text, 0);
    before.setEnd(range.startContainer, range.startOffset);
    const begin = before.toString().length;
    setRanges(text.parentElement, [...rangesOf(text.parentElement), [begin, begin + range.toString().length]]);
  }

  function startSheet(sheet) {
    sheet.addEventListener("input", showProgress);
    sheet.addEventListener("keydown", scoreByKey);
    all(".overview a").forEach((link) => link.addEventListener("click", goToCriterion));
    showProgress();
    for (const paragraph of all(".markable")) {
      paragraph.querySelector("input").addEventListener("input", () => showMarks(paragraph));
      paragraph.querySelector("[data-unmark]").addEventListener("click", () => setRanges(paragraph, []));
    }
    offerAtSelection(".markable > p", markPassage);
  }

  /* ---- a redactor's check: it holds names, so nothing of it is kept on the device ---- */

  function addWords(text, range) {
    const field = document.getElementById("words");
    field.value = `${field.value}\n${range.toString().replace(/\s+/g, " ").trim()}`.trim();
    edited(field);
    if (window.Highlight) {
      CSS.highlights.set("added", (CSS.highlights.get("added") || new Highlight()).add(range));
    }
  }

  function startCheck(form) {
    let unsent = false;
    form.addEventListener("input", (event) => {
      unsent = true;
      if (event.isTrusted && event.target.id === "words") {
        CSS.highlights?.clear(); // they may no longer be on the list
      }
    });
    form.addEventListener("submit", (event) => {
      unsent = !navigator.onLine;
      form.querySelector(".autosave-trouble").hidden = !unsent;
      if (unsent) {
        event.preventDefault();
      }
    });
    window.addEventListener("beforeunload", (event) => unsent && event.preventDefault());
    if (document.getElementById("words")) {
      offerAtSelection(".prose-text", addWords);
    }
  }

  all("[data-scripted]").forEach((element) => { element.hidden = false; });
  all("[data-print]").forEach((button) => button.addEventListener("click", () => window.print()));
  all(".paragraph").forEach(showMarks);
  all("form.sheet").forEach(startSheet);
  all("form[data-check]").forEach(startCheck);
  startSize();
}());

/* The rating form's comforts: one part at a time on a phone, live progress, and news of another device.
 * Saving is autosave.js. */
(function () {
  "use strict";
  const form = document.querySelector("form.rating");
  const parts = Array.from(form.querySelectorAll(".domain"));
  const [previous, next] = form.querySelectorAll("[data-turn]");
  let current = 0;

  function show(number) {
    current = number;
    parts.forEach((part, each) => part.classList.toggle("current", each === number));
    previous.hidden = number === 0;
    next.hidden = number === parts.length - 1;
  }

  function showPartOf(element) {
    show(parts.indexOf(element.closest(".domain")));
  }

  function turn(event) {
    show(current + Number(event.currentTarget.dataset.turn));
    parts[current].querySelector("h2").focus({ preventScroll: true });
    parts[current].scrollIntoView({ behavior: "instant" });
  }

  function goOn() {
    const open = Array.from(form.querySelectorAll(".item")).find((item) => !item.querySelector(":checked"));
    showPartOf(form.querySelector(".wrong, .autosave-trouble") || open || parts[0]);
  }

  function count() {
    const done = form.querySelectorAll("[name^='item:']:checked").length;
    form.querySelector("progress").value = done;
    form.querySelector("#answered b").textContent = done;
    warnIfUncounted();
  }

  /* A rater who sees the warning here need not be shown it again after Send. */
  function warnIfUncounted() {
    const warning = document.getElementById("uncounted");
    const from = Number(warning.dataset.from);
    warning.hidden = !from || form.querySelectorAll(".not-enough :checked").length < from;
    if (form.elements.unwarned) {
      form.elements.unwarned.disabled = !warning.hidden;
    }
  }

  function boxOf(name) {
    return document.getElementById(name).closest(".item, .field");
  }

  function unmark(name) {
    boxOf(name).querySelector(`[data-dispute="${name}"]`)?.remove();
  }

  function mark(name, sentence) {
    const note = Object.assign(document.createElement("p"), { className: "wrong-text", textContent: sentence });
    note.dataset.dispute = name;
    unmark(name);
    boxOf(name).firstElementChild.after(note);
  }

  /* A press of Send that waited for this save must not go through unseen. */
  function holdBack() {
    const stop = (event) => event.preventDefault();
    form.addEventListener("submit", stop);
    setTimeout(() => form.removeEventListener("submit", stop));
  }

  /* Saving is tried again by itself, but sending is not. */
  function warnIfUnsent(event) {
    if (event.submitter?.value === "submit") {
      form.addEventListener("autosave", ({ detail }) => {
        document.getElementById("unsent").hidden = detail.state !== "offline";
      }, { once: true });
    }
  }

  function hear({ fields = {}, disputes = {}, unmerged }) {
    const shown = new FormData(form);
    const isShown = ([name, value]) => (shown.get(name) || "").replace(/\r/g, "").trim() === value.trim();
    // A field that was edited during the save has not seen the other device's answer.
    if (!Object.entries(fields).every(isShown)) {
      form.elements.seen.value = unmerged;
    }
    Object.entries(disputes).forEach(([name, sentence]) => mark(name, sentence));
    const [first] = Object.keys(disputes);
    if (first) {
      holdBack();
      showPartOf(boxOf(first));
      boxOf(first).scrollIntoView({ block: "nearest" });
    }
    count();
  }

  form.classList.add("paged");
  goOn();
  document.addEventListener("DOMContentLoaded", goOn); // by then, answers kept on the device are back
  previous.addEventListener("click", turn);
  next.addEventListener("click", turn);
  form.addEventListener("input", (event) => {
    unmark(event.target.name);
    count();
  });
  form.addEventListener("autosave", (event) => hear(event.detail.answer));
  form.addEventListener("autosave", () => document.getElementById("changed")?.removeAttribute("hidden"));
  form.addEventListener("submit", warnIfUnsent);
  for (const link of document.querySelectorAll("#errors a")) {
    link.addEventListener("click", () => showPartOf(document.getElementById(link.hash.slice(1))));
  }
}());

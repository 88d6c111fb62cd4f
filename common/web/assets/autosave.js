/* Saves a form while someone fills it in.  The form must work without this script.
 *
 * <form data-autosave="KEY">     KEY names the draft on this device: one for each page, no name, no secret.
 *                                With data-autosave-pending, what the page shows is not stored yet.
 * <p role="status" data-autosave-status>   inside the form; its attributes hold the words:
 *     data-unsaved, data-saved (with {time}), data-offline, data-refused, data-restored,
 *     data-differs and data-use-kept (the device and the server have different words; the button).
 *     Its data-state says which is shown.  Failures are repeated as <p class="autosave-trouble"> behind
 *     the field last used, or at the end of the fieldset of a choice.
 * <input type="hidden" data-autosave-keep>  is kept on the device as visible fields are.
 * data-autosave-forget="PREFIX"  on any element deletes the drafts whose keys begin so: at once, or, on a
 *                                form, when it is sent.
 *
 * The form is posted to its action with do=autosave.  Saved: 204, or 200 with the JSON
 * {"fields": {name: value or values}, "notice": text}, both optional.  Fields not edited meanwhile take
 * those values.  No answer, 408, 429, and 5xx are tried again.  All else is a refusal, and its body is
 * shown if it is plain text.  The form gets the event "autosave" with detail {state, answer}. */
(function () {
  "use strict";
  const QUIET_MS = 1000;
  const LONGEST_WAIT_MS = 10000;
  const PATIENCE_MS = 20000;
  const KEPT_MS = 30 * 24 * 3600 * 1000;
  const PREFIX = "endorse-draft:";

  /* ---- the device ---- */

  /* Storage may be full or forbidden.  The words then stay in the page, which asks before it is left. */
  function onDevice(use) {
    try {
      return use(window.localStorage);
    } catch (error) {
      return null;
    }
  }

  function draftAt(key) {
    return onDevice((storage) => JSON.parse(storage.getItem(key)));
  }

  function forget(chosen) {
    onDevice((storage) => Object.keys(storage)
      .filter((key) => key.startsWith(PREFIX) && chosen(key))
      .forEach((key) => storage.removeItem(key)));
  }

  function isOld(key) {
    const draft = draftAt(key);
    return !draft || Date.now() - draft.at > KEPT_MS;
  }

  /* ---- fields: each name has a list of values ---- */

  function isChoice(field) {
    return field.type === "radio" || field.type === "checkbox";
  }

  function isEntered(field) {
    const never = ["hidden", "password", "file", "submit", "button", "fieldset"];
    return field.name && (!never.includes(field.type) || "autosaveKeep" in field.dataset);
  }

  function entered(form) {
    const posted = new FormData(form);
    const names = Array.from(form.elements).filter(isEntered).map((field) => field.name);
    return Object.fromEntries(names.map((name) => [name, posted.getAll(name)]));
  }

  /* Servers trim what they store, and line ends differ. */
  function same(one, other) {
    const plain = (values) => (values || []).map((value) => value.replace(/\r/g, "").trim()).join("\0");
    return plain(one) === plain(other);
  }

  function fill(form, name, values) {
    for (const field of Array.from(form.elements).filter((each) => each.name === name)) {
      if (isChoice(field)) {
        field.checked = values.includes(field.value);
      } else if (!same([field.value], values)) {
        field.value = values[0] || "";
        field.closest("details")?.setAttribute("open", "");
      }
    }
  }

  function timeOfDay() {
    const language = document.documentElement.lang || undefined;
    return new Date().toLocaleTimeString(language, { hour: "numeric", minute: "2-digit" });
  }

  /* ---- the server ---- */

  async function outcomeOf(response) {
    const type = response.headers.get("Content-Type") || "";
    if (response.status === 204) {
      return { state: "saved", answer: {} };
    }
    if (response.status === 200 && type.startsWith("application/json")) {
      return { state: "saved", answer: await response.json() };
    }
    if (response.status >= 500 || response.status === 408 || response.status === 429) {
      return { state: "offline", answer: {} };
    }
    return { state: "refused", answer: { notice: type.startsWith("text/plain") ? await response.text() : "" } };
  }

  async function post(form) {
    const body = new URLSearchParams(new FormData(form));
    const giveUp = new AbortController();
    const timer = setTimeout(() => giveUp.abort(), PATIENCE_MS);
    body.set("do", "autosave");
    try {
      const request = { method: "POST", body, redirect: "manual", signal: giveUp.signal };
      return await outcomeOf(await fetch(form.getAttribute("action") || "", request));
    } catch (error) {
      return { state: "offline", answer: {} };
    } finally {
      clearTimeout(timer);
    }
  }

  /* ---- one form ---- */

  class Autosave {
    constructor(form) {
      this.form = form;
      this.key = PREFIX + form.dataset.autosave;
      this.status = form.querySelector("[data-autosave-status]");
      this.trouble = Object.assign(document.createElement("p"), { className: "autosave-trouble" });
      this.stored = entered(form); // what the server is known to have
      this.pending = "autosavePending" in form.dataset; // it may have something else
      this.disputed = {}; // words of this device that wait for the person's choice, or for their field
      this.field = null;
      this.timer = 0;
      this.failures = 0;
      this.saving = null;
      this.leaving = false;
    }

    start() {
      // Fields may belong to the form from outside it.
      document.addEventListener("input", (event) => event.target.form === this.form && this.edited(event.target));
      document.addEventListener("visibilitychange", () => this.saveIfNeeded());
      this.form.addEventListener("submit", (event) => this.submitted(event));
      window.addEventListener("online", () => this.saveIfNeeded());
      window.addEventListener("pageshow", () => { this.leaving = false; });
      window.addEventListener("beforeunload", (event) => this.askBeforeLeaving(event));
      this.restore();
    }

    changes() {
      const changed = Object.entries(entered(this.form)).filter(([name, now]) => !same(now, this.stored[name]));
      return Object.fromEntries(changed.map(([name, now]) => [name, { was: this.stored[name], now }]));
    }

    isUnsaved() {
      return !this.leaving && (this.pending || Object.keys(this.changes()).length > 0);
    }

    keep() {
      const fields = { ...this.disputed, ...this.changes() };
      onDevice((storage) => Object.keys(fields).length
        ? storage.setItem(this.key, JSON.stringify({ at: Date.now(), fields }))
        : storage.removeItem(this.key));
    }

    /* Kept words come back by themselves only where the server has nothing newer. */
    restore() {
      for (const [name, kept] of Object.entries(draftAt(this.key)?.fields || {})) {
        if (!(name in this.stored)) {
          this.disputed[name] = kept;
        } else if (same(kept.now, this.stored[name])) {
          this.stored[name] = this.pending ? kept.was : kept.now;
        } else if (same(kept.was, this.stored[name])) {
          fill(this.form, name, kept.now);
        } else {
          this.offer(name, kept);
        }
      }
      this.keep();
      if (this.isUnsaved()) {
        this.show(this.pending ? "unsaved" : "restored");
        this.saveIn(QUIET_MS);
      }
    }

    offer(name, kept) {
      const field = Array.from(this.form.elements).find((each) => each.name === name);
      const note = Object.assign(document.createElement("p"), { className: "autosave-trouble" });
      const button = Object.assign(document.createElement("button"), { type: "button" });
      const words = document.createElement("q");
      words.textContent = this.inWords(name, kept.now);
      button.textContent = this.status.dataset.useKept;
      button.addEventListener("click", () => {
        fill(this.form, name, kept.now);
        field.focus();
        field.dispatchEvent(new Event("input", { bubbles: true }));
      });
      document.addEventListener("input", (event) => event.target.name === name && note.remove());
      note.append(this.status.dataset.differs, " ", words, " ", button);
      this.disputed[name] = kept;
      this.place(note, field);
      field.closest("details")?.setAttribute("open", "");
    }

    inWords(name, values) {
      const choices = Array.from(this.form.elements).filter((field) => field.name === name && isChoice(field));
      const labelOf = (value) => choices.find((field) => field.value === value)?.labels[0]?.innerText;
      return values.map((value) => labelOf(value) || value).join(", ");
    }

    place(note, field) {
      const group = isChoice(field) && field.closest("fieldset");
      if (group) {
        group.append(note);
      } else {
        (field.closest("label") || field).after(note);
      }
    }

    show(state, answer = {}) {
      const words = [(this.status.dataset[state] || "").replace("{time}", timeOfDay()), answer.notice || ""];
      const text = words.join(" ").replace("..", ".").trim(); // a time may end in a period
      if (this.status.textContent !== text) { // or screen readers say it again at every try
        this.status.textContent = text;
      }
      this.status.dataset.state = state;
      this.trouble.textContent = text;
      if (this.isFailing() && this.field) {
        this.place(this.trouble, this.field);
      } else {
        this.trouble.remove();
      }
      this.form.dispatchEvent(new CustomEvent("autosave", { detail: { state, answer } }));
    }

    isFailing() {
      return ["offline", "refused"].includes(this.status.dataset.state);
    }

    edited(field) {
      this.field = field;
      this.leaving = false;
      delete this.disputed[field.name];
      this.keep();
      if (!this.isFailing()) {
        this.show("unsaved");
      }
      // Someone who never pauses is saved too.
      this.latest = this.latest || Date.now() + LONGEST_WAIT_MS;
      this.saveIn(Math.min(QUIET_MS, this.latest - Date.now()));
    }

    saveIn(milliseconds) {
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.save(), milliseconds);
    }

    saveIfNeeded() {
      if (this.isUnsaved()) {
        this.save();
      }
    }

    /* One request at a time, so that older words never arrive last. */
    save() {
      clearTimeout(this.timer);
      this.latest = 0;
      if (!this.saving) {
        const sent = entered(this.form);
        this.saving = post(this.form).then((outcome) => this.answered(sent, outcome));
      }
      return this.saving;
    }

    answered(sent, { state, answer }) {
      const editedSince = Object.entries(entered(this.form)).some(([name, now]) => !same(now, sent[name]));
      this.saving = null;
      this.pending = state !== "saved";
      this.failures = state === "offline" ? this.failures + 1 : 0;
      if (state === "saved") {
        this.accept(sent, answer.fields || {});
      }
      this.show(state === "saved" && editedSince ? "unsaved" : state, answer);
      if (state === "offline" || editedSince) {
        this.saveIn(Math.min(QUIET_MS * 2 ** this.failures, LONGEST_WAIT_MS));
      }
      return state;
    }

    accept(sent, fields) {
      const now = entered(this.form);
      this.stored = { ...sent };
      for (const [name, value] of Object.entries(fields)) {
        this.stored[name] = [].concat(value).map(String);
        if (same(now[name], sent[name])) {
          fill(this.form, name, this.stored[name]);
        }
      }
      this.keep();
    }

    /* Without a connection the page stays, rather than give way to the browser's error page. */
    async submitted(event) {
      if (this.leaving || !(this.saving || this.failures || !navigator.onLine) || !this.form.requestSubmit) {
        this.leaving = true;
        clearTimeout(this.timer);
        return;
      }
      event.preventDefault();
      if (await this.save() === "offline") {
        this.status.scrollIntoView({ block: "nearest" });
      } else if (!this.leaving) {
        this.leaving = true;
        this.form.requestSubmit(event.submitter);
      }
    }

    askBeforeLeaving(event) {
      if (this.isUnsaved()) {
        this.save();
        event.preventDefault();
        event.returnValue = true;
      }
    }
  }

  forget(isOld);
  for (const element of document.querySelectorAll("[data-autosave-forget]")) {
    const forgetThese = () => forget((key) => key.startsWith(PREFIX + element.dataset.autosaveForget));
    if (element instanceof HTMLFormElement) {
      element.addEventListener("submit", forgetThese);
    } else {
      forgetThese();
    }
  }
  document.querySelectorAll("form[data-autosave]").forEach((form) => new Autosave(form).start());
}());

// The buttons of an entry's page that need a script. They stay hidden without one.
"use strict";

function offer(id, action) {
  const button = document.getElementById(id);
  if (!button) return;
  button.hidden = false;
  button.addEventListener("click", () => action(button));
}

async function copyLink(button) {
  const link = document.getElementById("link");
  const status = document.getElementById("copied");
  try {
    await navigator.clipboard.writeText(link.value);
    status.textContent = button.dataset.done;
  } catch {
    link.focus();
    link.select();
    status.textContent = button.dataset.failed;
  }
}

async function shareLink() {
  try {
    await navigator.share({ title: document.title, url: document.getElementById("link").value });
  } catch (error) {
    if (error.name !== "AbortError") copyLink(document.getElementById("copy"));
  }
}

offer("print", () => window.print());
offer("copy", copyLink);
if (navigator.share) offer("share", shareLink);

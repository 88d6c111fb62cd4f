/* Draws chosen photos anew before they are sent: small, upright, and without the place where they were taken.  The server
 * decodes no picture, and the form must work without this script.
 *
 * The file input is #file.  #photos is its status, whose attributes hold the words and the most bytes. */
(function () {
  "use strict";
  const PIXELS = 4e6; // A letter page then has about 200 dots to the inch.
  const LARGE_PNG = 1e6; // A smaller one is a screenshot or a scan, which is sharper as it is.
  const input = document.getElementById("file");
  const status = document.getElementById("photos");
  if (!input || !status) return;
  let round = 0, isWorking = false, wantsToSend = false;

  async function redraw(file) {
    if (!file.type.startsWith("image/") || (file.type === "image/png" && file.size < LARGE_PNG)) return file;
    const picture = await createImageBitmap(file); // This turns it as its EXIF says.
    const scale = Math.min(1, Math.sqrt(PIXELS / (picture.width * picture.height)));
    const canvas = document.createElement("canvas");
    canvas.width = Math.round(picture.width * scale);
    canvas.height = Math.round(picture.height * scale);
    const pen = canvas.getContext("2d");
    // A browser that guards against fingerprinting gives back white or noise in place of what was drawn.
    pen.fillRect(0, 0, 1, 1);
    const isTrue = pen.getImageData(0, 0, 1, 1).data.slice(0, 3).every(value => value < 4);
    pen.fillStyle = "white";
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.imageSmoothingQuality = "high";
    pen.drawImage(picture, 0, 0, canvas.width, canvas.height);
    picture.close();
    const blob = isTrue && await new Promise(done => canvas.toBlob(done, "image/jpeg", 0.8));
    canvas.width = 0; // Phones have little memory for canvases.
    const name = file.name.replace(/\.\w{3,4}$/, "") + ".jpg";
    return blob ? new File([blob], name, {type: blob.type}) : file;
  }

  input.addEventListener("change", async () => {
    const mine = ++round, chosen = [...input.files], made = new DataTransfer();
    isWorking = true;
    wantsToSend = false;
    input.setCustomValidity("");
    status.textContent = chosen.some(file => file.type.startsWith("image/")) ? status.dataset.working : "";
    // What the browser cannot decode goes as it is, and the server says what it takes.
    for (const file of chosen) made.items.add(await redraw(file).catch(() => file));
    if (mine !== round) return;
    input.files = made.files;
    isWorking = false;
    const bytes = [...input.files].reduce((sum, file) => sum + file.size, 0);
    status.textContent = bytes > Number(status.dataset.most) ? status.dataset.tooLarge : "";
    input.setCustomValidity(status.textContent);
    if (wantsToSend) input.form.querySelector("button").click();
  });

  input.form.addEventListener("submit", event => {
    if (event.submitter?.formNoValidate) return; // The language switch sends no file.
    wantsToSend = isWorking;
    if (isWorking) event.preventDefault();
    else status.textContent = status.dataset.sending;
  });
})();

#!/usr/bin/python3
"""An applicant sends her spreadsheet of trainings, and photos as a phone takes them, in a real browser."""
import base64
import pathlib
import struct

from applicant import Applicant
from apply_trainings import workbook
from browser import Browser
from applications_house import MASS, applications_house
from journey import Variant, Visitor
from own_pages import switch_on_own_pages
from system import skip
from uploads import MOST, pdf

# Twelve million pixels of noise, which lie on their side, with a red corner at the top left.
TAKE = """
const canvas = Object.assign(document.createElement('canvas'), {width: 4000, height: 3000}), pen = canvas.getContext('2d');
const noise = new ImageData(128, 128), tile = new OffscreenCanvas(128, 128);
crypto.getRandomValues(noise.data);
tile.getContext('2d').putImageData(noise, 0, 0);
for (const [style, width, height] of [['white', 4000, 3000], [pen.createPattern(tile, 'repeat'), 4000, 3000], ['red', 400, 400]]) {
    pen.fillStyle = style;
    pen.fillRect(0, 0, width, height);
}
return canvas.toDataURL('image/jpeg', 0.95).split(',')[1];
"""
MEASURE = """
const [url, done] = arguments;
fetch(url).then(answer => answer.blob()).then(createImageBitmap).then(picture => {
    const pen = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
    pen.drawImage(picture, 0, 0);
    done([picture.width, picture.height, [...pen.getImageData(picture.width - 50, 50, 1, 1).data]]);
});
"""
LATITUDE = struct.pack(">6I", 12, 1, 34, 1, 56, 1)


def with_exif(jpeg):
    """It says to turn the picture to the right, and where it was taken."""
    main = struct.pack(">H HHIHH HHII I", 2, 0x0112, 3, 1, 6, 0, 0x8825, 4, 1, 38, 0)
    place = struct.pack(">H HHI4s HHII I", 2, 1, 2, 2, b"N", 2, 5, 3, 68, 0) + LATITUDE
    exif = b"Exif\0\0MM\0*\0\0\0\x08" + main + place
    return jpeg[:2] + b"\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + jpeg[2:]


def saved_as(house, name, content):
    path = pathlib.Path(house.system.state, name)
    path.write_bytes(content)
    return str(path)


def photos_are_shrunk(house, ada, visitor):
    visitor.open(f"{house.system.http}{ada.url}/documents")
    photo = with_exif(base64.b64decode(visitor.driver.execute_script(TAKE)))
    assert len(photo) > MOST, len(photo)
    path = saved_as(house, "IMG_1.JPEG", photo)
    visitor.fill("What is it", "Certificate")
    visitor.fill("Files or photos", saved_as(house, "large.pdf", pdf(size=MOST + 1)))
    visitor.waits_for("We can take 8 MB at a time")
    visitor.find("input", "Files or photos").clear()
    visitor.fill("Files or photos", "\n".join([path, saved_as(house, "torn.jpg", photo[:20]), saved_as(house, "scan.pdf", pdf())]))
    visitor.press("Save the document")  # She does not wait until the photo is ready.
    visitor.sees("Your documents are saved")
    visitor.picture("uploads-documents")
    page = ada.get(ada.url + "/documents")
    kept = page.follow("IMG_1.jpg").body
    assert b"Exif" not in kept and LATITUDE not in kept
    assert page.follow("scan.pdf").body == pdf() and page.follow("torn.jpg").body == photo[:20]
    width, height, corner = visitor.driver.execute_async_script(MEASURE, page.named("a", "IMG_1.jpg").attributes["href"])
    assert (width, height) == (1732, 2309) and corner[0] > 240 and corner[1] < 15, (width, height, corner)
    print(f"a photo of {len(photo)} bytes went as {len(kept)}")
    return path


def without_script(house, ada, visitor, photo):
    visitor.open(f"{house.system.http}{ada.url}/documents?lang=es")
    visitor.fill("¿Qué es", "Certificado")
    visitor.fill("Archivos o fotos", photo)
    visitor.press("Guardar el documento")
    visitor.sees("captura de pantalla")
    visitor.picture("uploads-too-large")
    visitor.open(f"{house.system.http}{ada.url}/paste")
    visitor.picture("uploads-start")
    visitor.fill("Su hoja de cálculo", saved_as(house, "trainings.xlsx", workbook()))
    for button, words, picture in (("Leer el archivo", "Listas: 2. Por revisar: 1", "sheet"), ("Leer “2025”", "0.3 CEU", "units")):
        visitor.kinds_seen.clear()  # Each step is another page at the same address.
        visitor.press(button)
        visitor.sees(words)
        visitor.picture(f"uploads-{picture}")
    visitor.choose("3 horas")
    visitor.kinds_seen.clear()
    visitor.press("Revisar de nuevo")
    visitor.picture("uploads-ready")
    visitor.press("Agregar estas")
    visitor.sees("El apego", "3 horas")
    visitor.open(f"{house.system.http}{ada.url}/paste")
    windows = "Título,Fecha,Tiempo\nEl niño que muerde,2025-03-18,2\n".encode("cp1252")
    visitor.fill("Su hoja de cálculo", saved_as(house, "trainings.csv", windows))
    visitor.kinds_seen.clear()
    visitor.press("Leer el archivo")
    visitor.sees("Título", "TÌtulo", "no está en la codificación UTF-8")
    visitor.picture("uploads-encoding")
    visitor.choose("Título")
    for language, words in ("English", "Which spelling is right?"), ("Español", "¿Cuál está bien escrito?"):
        visitor.browser.follow(visitor.driver.find_element("css selector", f"[value={language}]"), visitor.activate)
        visitor.sees(words, "trainings.csv")
    visitor.press("Continuar")
    visitor.press("Usar estas columnas")  # The choice goes along with the file.
    visitor.sees("El niño que muerde")


def main():
    with applications_house() as house, Browser(skip) as browser:
        switch_on_own_pages(house.workspace, MASS)
        ada = Applicant(house, "ada@home.example").sign_in()
        ada.start("Ada Example", "FS-IMH")

        def signed_in(variant, button):
            visitor = Visitor(browser, variant)
            visitor.open(ada.link())
            visitor.press(button)
            return visitor

        photo = photos_are_shrunk(house, ada, signed_in(Variant("phone", 390), "Continue"))
        without_script(house, ada, signed_in(Variant("plain-phone", 390, "es", keyboard=True, javascript=False), "Continuar"), photo)


main()

"""Reads "Download everything" as a treasurer does who has nothing else."""
import collections
import io
import re

import openpyxl


def sheets_of(body):
    """Each sheet's rows, with their cells under the headings."""
    sheets = {sheet.title: list(sheet.values) for sheet in openpyxl.load_workbook(io.BytesIO(body))}
    return {title: [dict(zip(rows[0], row)) for row in rows[1:]] for title, rows in sheets.items() if rows}


def recount(sheets, column):
    """What is owed, in cents, by the value in that column of the sheet of accounts."""
    owed = collections.Counter()
    for line in sheets["Accounts"]:
        owed[line[column]] += round(100 * line["Charged"]) - round(100 * line["Paid"])
    return owed


def cents(amount):
    return round(100 * float(amount.replace(",", "")))


def balance_on(html):
    """Of a person's page, in cents.  A credit is negative."""
    found = re.search(r'<tfoot>\s*<tr>\s*<th[^>]*>Balance</th>\s*<td class="num">\$([\d,.]+)( credit)?', html)
    return cents(found[1]) * (-1 if found[2] else 1) if found else 0


def missing_on(html):
    """What the fees that an application's page marks as missing still lack, in cents."""
    rows = [row for row in re.findall(r"<tr>.*?</tr>", html, re.DOTALL) if ">Missing<" in row]
    fees = [re.search(r'Needed:">\$([\d,.]+).*?In the file:">\$([\d,.]+)', row, re.DOTALL) for row in rows]
    return sum(cents(fee[1]) - cents(fee[2]) for fee in fees if fee)

"""mail_server.py with Microsoft's limits: 3 connections sending at once, 30 messages a minute, and a daily limit.

FOLDER/limits holds {"day": the daily limit, "state": the state folder of the test's installation}.  The windows roll on
that sandbox's clock.  FOLDER/answers.jsonl gets {"at", "to", "code"} for each message, accepted or not.
A message with the words of FOLDER/slow takes half a second, so that another connection can overtake it."""
import asyncio
import json
import pathlib
import time
import types

import mail_server
from system import System


class Limited(mail_server.Handler):
    def __init__(self, folder, pause):
        super().__init__(folder, pause)
        self.sending, self.times = 0, []

    def refusal(self, now, per_day):
        if self.sending >= 3:
            return "432 4.3.2 Concurrent connections limit exceeded"
        if sum(at > now - 86400 for at in self.times) >= per_day:
            return "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"
        if sum(at > now - 60 for at in self.times) >= 30:
            return "421 4.4.2 Message submission rate for this client has exceeded the configured limit"
        return None

    async def handle_DATA(self, server, session, envelope):
        limits = types.SimpleNamespace(**json.loads(pathlib.Path(self.folder, "limits").read_text()))
        now = time.time() + int(System.redis(limits, "GET", "wf:clock") or 0) / 1000
        answer = self.refusal(now, limits.day)
        if not answer:
            self.times.append(now)
            self.sending += 1
            try:
                slow = pathlib.Path(self.folder, "slow")
                if slow.exists() and slow.read_bytes() in envelope.content:
                    await asyncio.sleep(0.5)
                answer = await super().handle_DATA(server, session, envelope)
            finally:
                self.sending -= 1
        self.keep("answers.jsonl", {"at": now, "to": envelope.rcpt_tos[0], "code": answer[:3]})
        return answer


asyncio.run(mail_server.main(Limited))

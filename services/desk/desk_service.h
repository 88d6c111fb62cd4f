/* desk_service.h - the desk's shared resources, and the tables of its two machines.
 * See SPEC.md. */
#ifndef DESK_SERVICE_H
#define DESK_SERVICE_H

#include "desk_reader_core.h"
#include "desk_seat_core.h"
#include "wf_arena.h"
#include "wf_domain.h"
#include "wf_format_text.h"
#include "wf_wipe.h"
#include "wf_worker.h"

#include "desk_texts.def"

#include "endorse/v1/exam.pb-c.h"

/* The first member of struct desk.  Machines and handlers get a pointer to it. */
struct desk_service {
    struct wf_store *store; /* borrowed */
    struct wf_clock *clock; /* borrowed */
    uint8_t desk_key[32];
    struct wf_materials *book;
    struct desk_seat_policy policy;
    struct wf_arena arena; /* for unsealed messages */
};

int desk_service_init(struct desk_service *service, const char *forms_folder,
                      struct wf_error *error) WF_MUST_CHECK;
int desk_service_reload(struct desk_service *service, const char *forms_folder,
                        struct wf_error *error) WF_MUST_CHECK;
void desk_service_fini(struct desk_service *service);
/* wf_domain.perform: deletes the keys of texts that a seat no longer needs. */
void desk_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                  const void *job, size_t size);

extern const struct wf_machine desk_seat_machine, desk_reader_machine;
extern const struct wf_handler desk_handlers[];
extern const size_t desk_handler_count;

/* ---- desk_seat_seal.c: what is sealed, and with which key.  See SPEC.md, "Storage" ---- */
/* Appends the packed PaperText of a seat.  WF_BROKEN: key or text do not open. */
int desk_seat_open_text(struct desk_service *service, const char *code, uint32_t version,
                        struct wf_bytes sealed, struct wf_buffer *text,
                        struct wf_error *error) WF_MUST_CHECK;
/* The key of the seat's text, which also seals what the reader writes for others. */
int desk_seat_text_key(struct desk_service *service, const char *code, uint32_t version,
                       uint8_t key[static 32], struct wf_error *error) WF_MUST_CHECK;
/* Appends the packed SeatSheet. */
int desk_seat_open_sheet(struct desk_service *service, const char *code, struct wf_bytes sealed,
                         struct wf_buffer *sheet, struct wf_error *error) WF_MUST_CHECK;
void desk_seat_forget_texts(struct desk_service *service, const char *code, uint32_t below);
/* wf_handler.seal of SeatOffered, SeatTextReplaced, SeatAct. */
int desk_seat_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error);

/* ---- codecs, fields, plans ---- */
enum { SEAT_INDEX_MAX = WF_ID_MAX + 8 };
#define SEAT_INDEX_TEXT "text"
#define SEAT_INDEX_SHEET "sheet"
void desk_seat_index_name(const char *code, char name[static SEAT_INDEX_MAX]);

int desk_seat_decode(void *service, const ProtobufCMessage *payload, void *event,
                     struct wf_error *error);
int desk_seat_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void desk_seat_write(const void *state, struct wf_fields *fields);
int desk_seat_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                   const void *after, const void *effects, struct wf_plan *plan,
                   struct wf_error *error);
void desk_seat_show(const void *state, struct wf_buffer *json);
const char *desk_seat_state_text(enum desk_seat_state_name state);

int desk_reader_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error);
int desk_reader_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void desk_reader_write(const void *state, struct wf_fields *fields);
int desk_reader_plan(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error);
void desk_reader_show(const void *state, struct wf_buffer *json);

#endif

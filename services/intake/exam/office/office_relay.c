#include "office.h"

int office_pass_on(const struct own *own, struct wf_staff_request *request, struct wf_error *error)
{
    (void)error;
    if (protobuf_c_message_descriptor_get_field_by_name(request->payload->descriptor, "seal"))
        office_sign(own->intake, request, request->passed);
    return 0;
}

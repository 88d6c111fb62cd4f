#include "wf_outline.h"

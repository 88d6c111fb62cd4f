#include "intake_machines.h"

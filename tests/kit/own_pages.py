"""The applicants' own pages, which are off until a coordinator turns them on."""
from workspace import Workspace


def switch_on_own_pages(workspace_or_coordinator, association):
    """Given a workspace, it adds a coordinator.  Returns the coordinator.  Other programs follow within a second."""
    coordinator = workspace_or_coordinator
    if isinstance(coordinator, Workspace):
        coordinator = coordinator.add("coordinator", association)
    page = coordinator.post(f"/staff/{association}/more/own-pages", pages="on")
    assert "pages are on." in page.text, page
    return coordinator

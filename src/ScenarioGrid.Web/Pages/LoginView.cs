namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the login page.</summary>
/// <param name="Error">The reason why the last attempt failed, or an empty string.</param>
/// <param name="IsLoggedIn">Whether the page offers to log out.</param>
public sealed record LoginView(string Error, bool IsLoggedIn = false) : IPageView
{
    public PageFrame Frame => new("Log in", "/login", "login");
}

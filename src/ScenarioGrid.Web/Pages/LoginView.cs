namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the login page.</summary>
/// <param name="Error">The reason why the last attempt failed, or an empty string.</param>
public sealed record LoginView(string Error) : IPageView
{
    public PageFrame Frame => new("Log in", PageUrls.Login, "login");
}

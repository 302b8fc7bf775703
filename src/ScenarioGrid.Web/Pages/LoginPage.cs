using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>Asks for the token of who comes with a browser.</summary>
public static class LoginPage
{
    /// <summary>The page.</summary>
    /// <param name="problem">Why the last try failed, or nothing.</param>
    /// <param name="isIn">True for who is logged in, and may want out.</param>
    public static string Of(string problem, bool isIn = false) => PageFrame.Begin("Log in", "/login", "login", null)
        .Add($"<header><h1>Log in</h1></header><main><form method=\"post\">")
        .Add($"<p>This cluster asks for a token. Its operator makes one with:")
        .Add($"scenariogrid token new --name NAME --role ROLE</p>")
        .Add($"<p role=\"alert\">{problem}</p>")
        .Add($"<p><input name=\"token\" type=\"password\" aria-label=\"Token\" placeholder=\"sg_...\" required=\"\" />")
        .Add($"<button class=\"main\">Log in</button></p></form>")
        .Add($"{(isIn ? LogOut : new Markup(""))}</main>").End();

    private static readonly Markup LogOut =
        new("<form method=\"post\" action=\"/logout\"><button>Log out</button></form>");
}

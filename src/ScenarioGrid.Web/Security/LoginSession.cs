namespace ScenarioGrid.Web.Security;

/// <summary>A session whose cookie was accepted.</summary>
/// <param name="Token">The token that logged in.</param>
/// <param name="Browser">The id of the browser, which all its sessions share.</param>
/// <param name="Version">The version of the <see cref="LoginState"/> at the login.</param>
public sealed record LoginSession(TokenEntry Token, string Browser, long Version);

namespace ScenarioGrid.Web.Security;

/// <summary>The marker of routes that serve pages. Unauthenticated requests are redirected to the login.</summary>
public sealed record BrowserPageMetadata;

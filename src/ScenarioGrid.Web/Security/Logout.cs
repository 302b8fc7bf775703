namespace ScenarioGrid.Web.Security;

/// <summary>The end of all sessions that a browser or a token had at one moment.</summary>
/// <param name="Subject">The id of the browser or the token.</param>
/// <param name="Author">The id of the token that logged out, or null if its session had already ended.</param>
/// <param name="Version">The version of the state that first had this logout.</param>
/// <param name="Expiry">The time by which those sessions have expired anyway.</param>
public sealed record Logout(string Subject, string? Author, long Version, DateTimeOffset Expiry);

using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>A line of the tokens file. It contains the hash of a token, never the token itself.</summary>
/// <param name="Name">The user name, which becomes the owner of submitted work.</param>
/// <param name="Role">The user's permissions.</param>
/// <param name="Hash">SHA-256 of the token.</param>
/// <param name="Expiry">The time at which the token expires.</param>
public sealed record TokenEntry(string Name, Role Role, byte[] Hash, DateTimeOffset Expiry)
{
    /// <summary>The id of the token in rate limits and logs. The token cannot be derived from it.</summary>
    public string Id { get; } = Convert.ToHexStringLower(Hash.AsSpan(0, 6));
}

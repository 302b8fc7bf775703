using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The tokens that a silo accepts.</summary>
/// <param name="Tokens">The tokens file. If null, every user of this machine is an operator.</param>
public sealed record AcceptedTokens(TokenFile? Tokens)
{
    /// <summary>Returns false if the token of a long-running request has expired or was revoked.</summary>
    public bool StillAccepts(Caller caller, string tokenId) => Tokens?.StillAccepts(tokenId, caller) ?? true;
}

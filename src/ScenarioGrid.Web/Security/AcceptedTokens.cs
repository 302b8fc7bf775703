using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>The tokens that a silo accepts.</summary>
/// <param name="files">The files that list them.</param>
public sealed class AcceptedTokens(IReadOnlyList<TokenFile> files)
{
    /// <inheritdoc cref="TokenFile.Find"/>
    public TokenEntry? Find(string token) => FindInFiles(file => file.Find(token));

    /// <inheritdoc cref="TokenFile.FindById"/>
    public TokenEntry? FindById(string id) => FindInFiles(file => file.FindById(id));

    /// <summary>Returns true if a token that was accepted earlier still grants the same name and role.</summary>
    public bool StillAccepts(Caller caller, string tokenId) =>
        FindById(tokenId) is { } entry && (entry.Name, entry.Role) == (caller.Name, caller.Role);

    private TokenEntry? FindInFiles(Func<TokenFile, TokenEntry?> find) =>
        files.Select(find).FirstOrDefault(entry => entry is not null);
}

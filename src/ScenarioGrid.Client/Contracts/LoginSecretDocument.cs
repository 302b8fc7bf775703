namespace ScenarioGrid.Client.Contracts;

/// <summary>A secret that logs in one browser with the rights of the token that requested it.</summary>
/// <param name="Secret">The value for the query parameter <c>secret</c> of any page of the same silo.</param>
public sealed record LoginSecretDocument(string Secret) : ApiDocument;

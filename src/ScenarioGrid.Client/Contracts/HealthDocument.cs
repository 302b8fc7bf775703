namespace ScenarioGrid.Client.Contracts;

/// <summary>The result of a health check.</summary>
/// <param name="Status">"ok" or "failing".</param>
/// <param name="Problems">The reasons for a failure.</param>
public sealed record HealthDocument(string Status, IReadOnlyList<string> Problems);

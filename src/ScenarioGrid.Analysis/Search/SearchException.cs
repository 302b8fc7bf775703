namespace ScenarioGrid.Analysis.Search;

/// <summary>The exception for a search that cannot continue, because a result that it depends on is missing.</summary>
/// <param name="message">The result that is missing, and the reason.</param>
public sealed class SearchException(string message) : Exception(message);

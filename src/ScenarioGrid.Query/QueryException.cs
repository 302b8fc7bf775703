namespace ScenarioGrid.Query;

/// <summary>The error for a query that cannot be run. Its message is a single line.</summary>
public sealed class QueryException(string message) : Exception(message);

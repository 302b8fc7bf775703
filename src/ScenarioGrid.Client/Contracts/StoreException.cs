namespace ScenarioGrid.Client.Contracts;

/// <summary>The exception thrown when the job store is unavailable or returns an error.</summary>
public sealed class StoreException(string message, Exception? inner = null) : Exception(message, inner);

namespace ScenarioGrid.Client.Contracts;

/// <summary>The store does not answer, or answers with an error.</summary>
public sealed class StoreException(string message, Exception? inner = null) : Exception(message, inner);

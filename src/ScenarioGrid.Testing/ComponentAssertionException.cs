namespace ScenarioGrid.Testing;

/// <summary>The exception thrown by a failed check. Any test framework reports it as a failed test.</summary>
/// <param name="message">The expected and the actual behaviour.</param>
public sealed class ComponentAssertionException(string message) : Exception(message);

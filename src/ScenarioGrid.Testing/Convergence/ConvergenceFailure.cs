namespace ScenarioGrid.Testing.Convergence;

/// <summary>A port whose values depend on the length of the tick.</summary>
/// <param name="Port">Name of the port, or <see cref="NotExercised"/>.</param>
/// <param name="Details">The statistic, the steps, the values, the tolerance and the scenario.</param>
public sealed record ConvergenceFailure(string Port, string Details)
{
    /// <summary>The name that replaces the port if the scenarios leave the kind idle, and so prove nothing.</summary>
    public const string NotExercised = "(not exercised)";

    /// <summary>Formats the failure for a test report.</summary>
    public override string ToString() => $"  {Port}: {Details}";
}

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The work that remains of the checks after a sweep. It never affects a result.</summary>
/// <param name="Steps">
/// The step in progress, followed by those that are known to remain. A step appears once for each configuration or
/// search. More appear if a check rejects a configuration.
/// </param>
/// <param name="SecondsLeft">The estimated time of these steps, or null before the speed has been measured.</param>
public sealed record Outlook(string[] Steps, double? SecondsLeft)
{
    /// <summary>Returns the steps after the one in progress, such as "2 x assumptions, report". It may be empty.
    /// </summary>
    public string DescribeLaterSteps() => string.Join(", ", Steps.Skip(1).CountBy(step => step).Select(
        group => group.Value == 1 ? group.Key : FormattableString.Invariant($"{group.Value} x {group.Key}")));
}

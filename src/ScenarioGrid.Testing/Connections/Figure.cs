namespace ScenarioGrid.Testing.Connections;

/// <summary>A mean over the paths of a simulation, with the words that describe it in a violation.</summary>
/// <param name="Subject">The measure or port.</param>
/// <param name="Run">The events of the simulation.</param>
/// <param name="Value">The mean, or NaN if no path has a value.</param>
internal readonly record struct Figure(string Subject, string Run, double Value)
{
    /// <summary>Returns the figure with an amount added, under another name.</summary>
    public Figure Add(double amount, string subject) => new(subject, Run, Value + amount);

    public override string ToString() => FormattableString.Invariant($"{Subject} is {Value:G4} with {Run}");
}

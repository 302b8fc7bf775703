namespace ScenarioGrid.Testing;

/// <summary>A counterexample to one of the <see cref="CommonProperties"/>.</summary>
/// <param name="Kind">Name of the kind in campaign files.</param>
/// <param name="Property">Name of the property, such as "values are finite".</param>
/// <param name="Details">The port, tick and path of the violation, with the parameters and inputs at the time.</param>
public sealed record PropertyViolation(string Kind, string Property, string Details)
{
    /// <summary>Formats the violation for a test report.</summary>
    public override string ToString() => $"{Kind} violates the property \"{Property}\"\n{Details}";
}

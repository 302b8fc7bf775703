namespace ScenarioGrid.Kernel.Units;

/// <summary>A parameter record whose values constrain each other.</summary>
public interface IConstrainedParameters
{
    /// <summary>
    /// Returns one entry for each violated constraint, with the parameter's name in campaign files and a message that
    /// includes the offending values.
    /// </summary>
    IEnumerable<(string Parameter, string Message)> Check();

    /// <summary>
    /// Returns one entry for each valid combination of values that can mislead, in the form of <see cref="Check"/>.
    /// </summary>
    IEnumerable<(string Parameter, string Message)> GetWarnings() => [];
}

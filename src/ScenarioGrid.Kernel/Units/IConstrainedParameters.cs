namespace ScenarioGrid.Kernel.Units;

/// <summary>A parameter record whose values constrain each other.</summary>
public interface IConstrainedParameters
{
    /// <summary>
    /// Returns one entry for each violated constraint, with the parameter's name in campaign files and a message that
    /// includes the offending values.
    /// </summary>
    IEnumerable<(string Parameter, string Message)> Check();
}

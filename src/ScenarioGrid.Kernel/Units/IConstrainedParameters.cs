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

    /// <summary>
    /// Returns warnings in the form of <see cref="GetWarnings"/>. Each is shown only if the campaign sets or varies the
    /// parameter that it names.
    /// </summary>
    IEnumerable<(string Parameter, string Message)> GetWarningsIfSet() => [];

    /// <summary>
    /// Returns the parameters whose values have no effect because of another parameter, such as a choice of rules. A
    /// campaign must not set them to these values. The reason ends the sentence "NAME has no effect here, because ...".
    /// </summary>
    IEnumerable<(string Parameter, string Reason)> GetOverridden() => [];

    /// <summary>
    /// Returns the parameters of mechanisms that are off, such as the size of a limiter. A campaign may set them only
    /// if one of its configurations or stress cases turns the mechanism on. The remedy states how, as in "set limit".
    /// </summary>
    IEnumerable<(string Parameter, string Remedy)> GetInactive() => [];
}

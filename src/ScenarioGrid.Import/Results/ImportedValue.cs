namespace ScenarioGrid.Import.Results;

/// <summary>The origin of an imported value.</summary>
public enum Origin
{
    /// <summary>The value was read from the chain, or follows exactly from values that were.</summary>
    Read,

    /// <summary>The value is an estimate from data on the chain.</summary>
    Estimated,

    /// <summary>The value is not on the chain. The importer chose it, or the user gave it.</summary>
    Assumed,
}

/// <summary>A value with its origin.</summary>
/// <param name="Name">The parameter, column or fact.</param>
/// <param name="Value">The value as text. That of a parameter is one line of YAML.</param>
/// <param name="Origin">Whether the value was read, estimated or assumed.</param>
/// <param name="Source">The function that returned the value, or the reason for it.</param>
public sealed record ImportedValue(string Name, string Value, Origin Origin, string Source);

namespace ScenarioGrid.Kernel.Units;

/// <summary>The direction in which a change of a parameter harms the operator of the market.</summary>
public enum AdverseDirection
{
    /// <summary>Lower values are worse.</summary>
    Lower,

    /// <summary>Higher values are worse.</summary>
    Higher,
}

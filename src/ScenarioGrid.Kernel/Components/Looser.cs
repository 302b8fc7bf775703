namespace ScenarioGrid.Kernel.Components;

/// <summary>The direction in which a parameter admits more risk.</summary>
public enum Looser
{
    /// <summary>The parameter trades one risk for another, as a signer threshold does.</summary>
    Neither,

    /// <summary>A higher value admits more risk, as with a cap.</summary>
    Higher,

    /// <summary>A lower value admits more risk, as with a margin or a fund.</summary>
    Lower,

    /// <summary>The parameter only prices the service, as an interest rate does. No value admits more risk.</summary>
    Neutral,
}

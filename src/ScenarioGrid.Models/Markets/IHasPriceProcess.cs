using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Markets;

/// <summary>A market under whose price process options can be valued.</summary>
internal interface IHasPriceProcess
{
    /// <summary>The asset's own price process, without shocks and systemic jumps.</summary>
    PriceProcess Process { get; }
}

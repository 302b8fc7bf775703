using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.Options;

/// <summary>The portfolio of an options desk in one underlying at one time.</summary>
/// <param name="Equity">The value of the desk in dollars, including its options and coins at their marks.</param>
/// <param name="Holdings">The positions.</param>
public sealed record OptionDesk(double Equity, DeskHoldings Holdings) : IInputData;

namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a port that shows how much a lender has lent or accepted as collateral.</summary>
/// <remarks>A change that moves it has its new loans simulated, even if they cause no loss.</remarks>
[AttributeUsage(AttributeTargets.Property)]
public sealed class BookSizeAttribute : Attribute;

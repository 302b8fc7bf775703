using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Records;

/// <summary>The unit of a stored column.</summary>
/// <param name="Name">The kind of quantity, such as "an amount of money". Several have the same symbol.</param>
/// <param name="Symbol">The symbol of the base unit, which is empty for a fraction, a number or a count.</param>
public sealed record ColumnUnit(string Name, string Symbol)
{
    private static readonly Lazy<UnitInfo[]> BuiltIn = new(() =>
    [
        Axis.MultipleUnit,
        .. typeof(IUnit).Assembly.GetExportedTypes()
            .Where(type => type.IsValueType && type.IsAssignableTo(typeof(IUnit)))
            .Select(type => (UnitInfo)type.GetProperty(nameof(IUnit.Info))!.GetValue(null)!),
    ]);

    /// <summary>Describes a unit.</summary>
    public static ColumnUnit From(UnitInfo unit) => new(unit.Name, unit.Symbol);

    /// <summary>Describes a unit of which only the symbol is known.</summary>
    public static ColumnUnit FromSymbol(string symbol) =>
        From(BuiltIn.Value.Prepend(Number.Info).FirstOrDefault(unit => unit.Symbol == symbol) ?? Create("", symbol));

    /// <summary>Returns the built-in unit or, for that of a plug-in or an asset, one that has only its symbol.
    /// </summary>
    public UnitInfo ToUnit() =>
        Array.Find(BuiltIn.Value, unit => unit.Name == Name && unit.Symbol == Symbol) ?? Create(Name, Symbol);

    private static UnitInfo Create(string name, string symbol) =>
        new(name, symbol, Example: "", [new UnitSuffix(symbol, 1)], AllowsNoSuffix: true);
}

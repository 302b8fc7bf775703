namespace ScenarioGrid.Kernel.Units;

/// <summary>A unit of measurement, carried by the type of every parameter and port.</summary>
public interface IUnit
{
    /// <summary>Name and notation of the unit.</summary>
    static abstract UnitInfo Info { get; }
}

using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Relations;

/// <summary>A finite quantity that a campaign states for a parameter of an instance.</summary>
internal sealed record StatedValue(InstanceSpec Instance, ParameterInfo Parameter, UnitInfo Unit, double Value)
{
    /// <summary>The key of the setting under <c>current</c> and <c>sweep</c>.</summary>
    public string Key => $"{Instance.Name}.{Parameter.Name}";

    /// <summary>The value as a campaign file states it.</summary>
    public string Text => QuantityFormat.Exact(Value, Unit);

    /// <summary>True if the protocol's operator can choose the value.</summary>
    public bool IsDecision => Instance.Kind is { IsAttack: false, Family: not Family.Markets }
        && Parameter is { Uncertainty: null, IsNumericalSetting: false };

    /// <summary>Returns the quantities that the campaign states for an instance.</summary>
    public static IEnumerable<StatedValue> List(InstanceSpec instance)
    {
        foreach (var (parameter, value) in instance.Kind.Parameters.Zip(instance.Values))
        {
            if (parameter.Unit is { } unit && double.IsFinite(value)
                && instance.WrittenParameters.Contains(parameter.Name))
            {
                yield return new StatedValue(instance, parameter, unit, value);
            }
        }
    }

    /// <summary>Returns true for the units that grow with the size of a system. Prices do not.</summary>
    public static bool IsAmount(UnitInfo? unit) => unit == Usd.Info || unit == UsdPerSecond.Info || unit == Token.Info;

    /// <summary>Returns the same setting with a multiple of the value.</summary>
    public StatedValue Multiply(double factor) => this with { Value = Value * factor };
}

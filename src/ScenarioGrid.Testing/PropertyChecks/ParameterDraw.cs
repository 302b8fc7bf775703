using System.Collections.Concurrent;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The generator of random parameter values that satisfy a kind's bounds and constraints.</summary>
internal static class ParameterDraw
{
    /// <summary>
    /// A parameter that sets the number of rows of a lane is drawn at most this far above its minimum, which keeps the
    /// tests fast.
    /// </summary>
    private const int MaxExtraRows = 8;

    private static readonly ConcurrentDictionary<(Type Type, int Parameters), double[]> Caps = new();

    /// <summary>Generates values that satisfy all constraints.</summary>
    public static double[] Values(ComponentKind kind, Random random)
    {
        var values = kind.Parameters.Select((_, i) => DrawValue(kind, i, random)).ToArray();
        for (var attempt = 0; attempt < 100; attempt++)
        {
            var violating = kind.Check(values).Select(b => kind.IndexOf(b.Parameter)).Distinct().ToArray();
            if (violating.Length == 0)
            {
                return values;
            }

            // Redraw the parameters that violate a constraint. Every eighth attempt uses their defaults instead.
            foreach (var i in violating.Select(b => b < 0 ? random.Next(values.Length) : b))
            {
                values[i] = attempt % 8 == 7 ? kind.Parameters[i].Default : DrawValue(kind, i, random);
            }
        }

        return [.. kind.Parameters.Select(p => p.Default)];
    }

    /// <summary>Returns a copy with one parameter redrawn, or null if no other valid value is found.</summary>
    public static double[]? Redraw(ComponentKind kind, double[] values, int parameter, Random random)
    {
        for (var attempt = 0; attempt < 30; attempt++)
        {
            var value = DrawValue(kind, parameter, random);
            if (value != values[parameter] && With(kind, values, parameter, value) is { } other)
            {
                return other;
            }
        }

        return null;
    }

    /// <summary>Returns a copy with one parameter replaced, or null if that violates a constraint.</summary>
    public static double[]? With(ComponentKind kind, double[] values, int parameter, double value)
    {
        double[] other = [.. values];
        other[parameter] = value;
        return kind.Check(other).Any() ? null : other;
    }

    /// <summary>Returns true for a parameter that sets the number of rows of a lane.</summary>
    public static bool IsStructural(ComponentKind kind, int parameter) =>
        Cap(kind, parameter) < kind.Parameters[parameter].High;

    private static double Cap(ComponentKind kind, int parameter) =>
        Caps.GetOrAdd((kind.Type, kind.Parameters.Count), _ => StructuralCaps(kind))[parameter];

    private static double DrawValue(ComponentKind kind, int parameter, Random random)
    {
        var p = kind.Parameters[parameter];
        if (p.ExclusionReason is not null || p.IsHidden)
        {
            return p.Default;
        }

        if (p.Unit is null)
        {
            return random.Next((int)p.High + 1);
        }

        var high = Cap(kind, parameter);
        var choice = random.Next(10);

        // A parameter that defaults to the value of another one has no constant default to draw a value near.
        var defaultChoices = p.DefaultSource is null ? 3 : 7;
        if (p.AllowsNone && (choice == 0 || (choice < defaultChoices && p.Default is Quantity.None)))
        {
            return Quantity.None;
        }

        // The default (30 %), a value near it (40 %), any allowed value (20 %) or a bound (10 %).
        var value = choice switch
        {
            < 3 => p.Default,
            < 7 => DrawNear(p.Default is Quantity.None ? 0 : p.Default, p.Low, high, random),
            < 9 => DrawFromRange(p.Low, high, random),
            _ => random.Next(2) == 0 ? p.Low : high,
        };
        value = Math.Clamp(value, p.Low, high);
        return p.IsInteger ? Math.Round(value) : value;
    }

    private static double DrawNear(double value, double low, double high, Random random)
    {
        if (value != 0)
        {
            return value * Math.Pow(10, random.NextDouble() - 0.5);
        }

        var magnitude = Math.Min(high, 1) * random.NextDouble() * random.NextDouble();
        return low < 0 && random.Next(2) == 0 ? -magnitude : magnitude;
    }

    private static double DrawFromRange(double low, double high, Random random)
    {
        var min = low > 0 ? low : high * 1e-6;
        return low < 0 || high / min < 100
            ? low + (high - low) * random.NextDouble()
            : min * Math.Pow(high / min, random.NextDouble());
    }

    /// <summary>Returns the upper bounds, reduced for parameters that set the number of rows of a lane.</summary>
    private static double[] StructuralCaps(ComponentKind kind)
    {
        double[] defaults = [.. kind.Parameters.Select(p => p.Default)];
        return [.. kind.Parameters.Select((p, i) => IsStructural(p, i) ? ReducedBound(p) : p.High)];

        static double ReducedBound(ParameterInfo p) => Math.Min(p.High, p.Low + MaxExtraRows);

        bool IsStructural(ParameterInfo p, int i) =>
            p is { IsInteger: true, Unit: not null, ExclusionReason: null } && kind.Shock is null
            && Rows(i, p.Low) != Rows(i, p.High);

        int Rows(int i, double value)
        {
            double[] values = [.. defaults];
            values[i] = value;
            var component = kind.Create(values);
            return kind.Ports.Select(port => port.Read(component)).OfType<Lane>().Sum(l => l.Rows);
        }
    }
}

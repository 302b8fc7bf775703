namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The properties that every shock must satisfy.</summary>
internal static class ShockProperties
{
    private const int Scenarios = 200;
    private const double HundredDays = 8_640_000;

    /// <summary>The property checks by name. Each returns a description of a violation, or null.</summary>
    public static IReadOnlyDictionary<string, Func<ComponentKind, ComponentCatalog, string?>> All { get; } =
        new Dictionary<string, Func<ComponentKind, ComponentCatalog, string?>>(StringComparer.Ordinal)
        {
            ["stress input exists"] = StressInputExists,
            ["severity 0 is neutral"] = ZeroIsNeutral,
            ["values are finite"] = IsFinite,
            ["values are deterministic"] = IsDeterministic,
            ["monotone between breakpoints"] = IsMonotoneBetweenBreakpoints,
            ["no allocation"] = AllocatesNothing,
            ["every parameter matters"] = EveryParameterMatters,
        };

    private static string? StressInputExists(ComponentKind kind, ComponentCatalog catalog)
    {
        var neutrals = GetStressInputs(kind, catalog).Select(d => d.Initial).Distinct().ToArray();
        return neutrals.Length == 1
            ? null
            : $"  the stress input {kind.Shock!.StressInput} must exist in the catalog and have one neutral value, "
                + $"but has [{string.Join(", ", neutrals)}]";
    }

    private static string? ZeroIsNeutral(ComponentKind kind, ComponentCatalog catalog)
    {
        var neutral = GetStressInputs(kind, catalog).Select(d => d.Initial).FirstOrDefault(double.NaN);
        return FindViolation(kind, (shock, seconds, _) => shock.ValueAt(seconds, 0) is var value && value != neutral
            ? FormattableString.Invariant($"ValueAt({seconds:R}, 0) is {value:R}, neutral is {neutral:R}")
            : null);
    }

    private static string? IsFinite(ComponentKind kind, ComponentCatalog catalog) =>
        FindViolation(kind, (shock, seconds, severity) =>
            shock.ValueAt(seconds, severity) is var value && !double.IsFinite(value)
                ? FormattableString.Invariant($"ValueAt({seconds:R}, {severity:R}) is {value}")
                : null);

    private static string? IsDeterministic(ComponentKind kind, ComponentCatalog catalog) =>
        FindViolation(kind, (shock, seconds, severity) =>
        {
            var first = shock.ValueAt(seconds, severity);
            var second = shock.ValueAt(seconds, severity);
            return first.Equals(second)
                ? null
                : FormattableString.Invariant($"ValueAt({seconds:R}, {severity:R}) is {first:R}, then {second:R}");
        });

    /// <summary>Checks the piece that contains each sampled time, so that no peak escapes the time grid.</summary>
    private static string? IsMonotoneBetweenBreakpoints(ComponentKind kind, ComponentCatalog catalog) =>
        FindViolation(kind, (shock, seconds, severity) =>
        {
            if (shock.GetBreakpoints(severity) is not { } breakpoints)
            {
                return null;
            }

            var start = breakpoints.Where(time => time <= seconds).Append(0).Max();
            var end = Math.BitDecrement(breakpoints.Where(time => time > seconds).Append(2 * HundredDays).Min());
            var first = shock.ValueAt(start, severity);
            var last = shock.ValueAt(end, severity);
            var value = shock.ValueAt(seconds, severity);
            var excess = Math.Max(Math.Min(first, last) - value, value - Math.Max(first, last));
            return excess <= 1e-9 * Math.Abs(value)
                ? null
                : FormattableString.Invariant($"ValueAt({seconds:R}, {severity:R}) is not between its values at the ")
                    + FormattableString.Invariant($"breakpoints {start} and {end}");
        });

    private static string? AllocatesNothing(ComponentKind kind, ComponentCatalog catalog) =>
        FindViolation(kind, (shock, seconds, severity) =>
        {
            shock.ValueAt(seconds, severity);
            var before = GC.GetAllocatedBytesForCurrentThread();
            shock.ValueAt(seconds, severity);
            var bytes = GC.GetAllocatedBytesForCurrentThread() - before;
            return bytes == 0
                ? null
                : FormattableString.Invariant($"ValueAt({seconds:R}, {severity:R}) allocates {bytes} bytes");
        });

    private static string? EveryParameterMatters(ComponentKind kind, ComponentCatalog catalog)
    {
        var unused = Enumerable.Range(0, kind.Parameters.Count)
            .Where(parameter => !Enumerable.Range(1, Scenarios).Any(seed => AffectsValue(kind, parameter, seed)))
            .Select(parameter => kind.Parameters[parameter].Name)
            .ToArray();
        return unused.Length == 0
            ? null
            : $"  nothing changes with {string.Join(", ", unused)} in {Scenarios} scenarios";
    }

    private static bool AffectsValue(ComponentKind kind, int parameter, int seed)
    {
        var random = new Random(seed);
        var values = ParameterDraw.Values(kind, random);
        return ParameterDraw.Redraw(kind, values, parameter, random) is { } other
            && Times(random).Any(t => kind.CreateShock(values).ValueAt(t, 1) != kind.CreateShock(other).ValueAt(t, 1));
    }

    private static string? FindViolation(ComponentKind kind, Func<Shock, double, double, string?> check)
    {
        for (var seed = 1; seed <= Scenarios; seed++)
        {
            var random = new Random(seed);
            var values = ParameterDraw.Values(kind, random);
            var shock = kind.CreateShock(values);
            foreach (var seconds in Times(random))
            {
                if (check(shock, seconds, 2 * random.NextDouble()) is { } violation)
                {
                    var parameters = kind.Parameters.Select((p, i) =>
                        FormattableString.Invariant($"{p.Name} = {values[i]:R}"));
                    return $"  {violation}\n  scenario {seed}: {string.Join(", ", parameters)}";
                }
            }
        }

        return null;
    }

    /// <summary>Draws log-uniform times from the onset to a hundred days after it.</summary>
    private static double[] Times(Random random)
    {
        var times = Enumerable.Range(0, 23).Select(_ => Math.Floor(Math.Pow(HundredDays, random.NextDouble())));
        return [0, .. times, HundredDays];
    }

    private static IEnumerable<PortInfo> GetStressInputs(ComponentKind kind, ComponentCatalog catalog) =>
        catalog.Components.Values
            .SelectMany(component => component.Ports)
            .Where(port => port.Kind == LaneKind.StressInput && port.Name == kind.Shock!.StressInput);
}

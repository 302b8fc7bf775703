namespace ScenarioGrid.Testing.Convergence;

/// <summary>A kind under test, with its parameter values and the calm values of its inputs.</summary>
internal sealed class ConvergenceSubject
{
    private readonly ConvergenceSetup _setup;
    private readonly double[] _values;
    private readonly Dictionary<string, (double[] Calm, ComponentKind? Source)> _inputs = new(StringComparer.Ordinal);

    /// <exception cref="ArgumentException">The setup has an unknown name or an invalid value.</exception>
    public ConvergenceSubject(ComponentKind kind, ComponentCatalog catalog, ConvergenceSetup setup)
    {
        Kind = kind;
        _setup = setup;
        _values = [.. kind.Parameters.Select(p => setup.Parameters.GetValueOrDefault(p.Name, p.Default))];
        var inputs = kind.Ports.Where(port => port.Kind == LaneKind.Input).ToArray();
        string[] problems =
        [
            .. setup.Parameters.Keys.Where(name => kind.IndexOf(name) < 0).Select(name => $"no parameter '{name}'"),
            .. setup.Inputs.Keys.Except(inputs.Select(port => $"{port.Route}")).Select(route => $"no input '{route}'"),
            .. kind.Check(_values).Select(problem => $"{problem.Parameter} {problem.Message}"),
        ];
        if (problems.Length > 0)
        {
            throw new ArgumentException(
                $"The setup does not fit {kind.Name}: {string.Join("; ", problems)}.", nameof(setup));
        }

        var calmInputs = new CalmInputs(catalog);
        foreach (var input in inputs)
        {
            var calm = setup.Inputs.TryGetValue($"{input.Route}", out var value)
                ? [value]
                : calmInputs.GetValues(kind, input);
            _inputs[input.Name] = (calm, calmInputs.FindSource(kind, input));
        }
    }

    public ComponentKind Kind { get; }

    public double LongestTick => _setup.LongestTick;

    /// <summary>Returns the calm value of each row of an input, and the kind that supplies it.</summary>
    public (double[] Calm, ComponentKind? Source) GetInput(PortInfo input) => _inputs[input.Name];

    /// <summary>
    /// Returns the parameter values to test, starting with those of the setup. In variant n, every choice and switch is
    /// n options further, so a few variants cover all options.
    /// </summary>
    public IEnumerable<double[]> GetVariants()
    {
        var varied = Kind.Parameters
            .Where(p => p.Unit is null && p.ExclusionReason is null && !_setup.Parameters.ContainsKey(p.Name))
            .ToArray();
        var count = varied.Select(CountOptions).DefaultIfEmpty(1).Max();
        for (var variant = 0; variant < count; variant++)
        {
            double[] values = [.. _values];
            foreach (var parameter in varied.Where(p => variant < CountOptions(p)))
            {
                var index = Kind.IndexOf(parameter.Name);
                values[index] = (_values[index] + variant) % CountOptions(parameter);
                values[index] = Kind.Check(values).Any() ? _values[index] : values[index];
            }

            yield return values;
        }
    }

    /// <summary>Lists the parameter values that differ from the defaults.</summary>
    public string Describe(double[] values)
    {
        static string Format(ParameterInfo parameter, double value) => parameter.Choices is { } choices
            ? $"{parameter.Name} = {choices[(int)value]}"
            : FormattableString.Invariant($"{parameter.Name} = {value}");
        var changed = Kind.Parameters.Zip(values)
            .Where(p => p.Second != p.First.Default)
            .Select(p => Format(p.First, p.Second));
        return string.Join(", ", changed.DefaultIfEmpty("default parameters"));
    }

    private static int CountOptions(ParameterInfo parameter) => parameter.Choices?.Count ?? 2;
}

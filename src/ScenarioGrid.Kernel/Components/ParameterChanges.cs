namespace ScenarioGrid.Kernel.Components;

/// <summary>The parameters of a kind while they are adapted to an instance's data.</summary>
public sealed class ParameterChanges
{
    private readonly List<ParameterInfo> _parameters;
    private readonly Dictionary<string, string> _excludedMeasures = new(StringComparer.Ordinal);

    internal ParameterChanges(IEnumerable<ParameterInfo> declared) => _parameters = [.. declared];

    /// <summary>The declared parameters, followed by the added ones.</summary>
    public IReadOnlyList<ParameterInfo> Parameters => _parameters;

    /// <summary>Replaces the default of a parameter with a value from the data, in base units.</summary>
    /// <exception cref="ArgumentException">The kind has no such parameter.</exception>
    public void SetDefault(string name, double value) =>
        Replace(name, parameter => parameter with { Default = value, IsDefaultFromData = true });

    /// <summary>Widens the range of a parameter so that it includes a value from the data, in base units.</summary>
    /// <exception cref="ArgumentException">The kind has no such parameter.</exception>
    public void ExtendRange(string name, double value) => Replace(
        name, known => known with { Low = Math.Min(known.Low, value), High = Math.Max(known.High, value) });

    /// <summary>Rejects a parameter that has no effect with this data, and removes its stress direction.</summary>
    /// <param name="name">Name of the parameter in campaign files.</param>
    /// <param name="reason">The end of the sentence "NAME has no effect here, because ...".</param>
    /// <exception cref="ArgumentException">The kind has no such parameter.</exception>
    public void Exclude(string name, string reason) =>
        Replace(name, parameter => parameter with { ExclusionReason = reason, Uncertainty = null });

    /// <summary>Withdraws a measure that has no meaning with this data, so that no limit on it can pass.</summary>
    /// <param name="name">Name of the measure in campaign files.</param>
    /// <param name="reason">The end of the sentence "NAME is not measured here, because ...".</param>
    public void ExcludeMeasure(string name, string reason) => _excludedMeasures[name] = reason;

    /// <summary>Adds a parameter, whose value the component reads from <see cref="AddedParameters"/>.</summary>
    /// <param name="parameter">
    /// The parameter. Dots in its name, as in "assets.WETH.ltv", stand for nested maps in campaign files. The summary
    /// of its <see cref="ParameterInfo.Property"/> describes it to users.
    /// </param>
    /// <exception cref="ArgumentException">The kind already has a parameter with this name.</exception>
    public void Add(ParameterInfo parameter)
    {
        ArgumentNullException.ThrowIfNull(parameter);
        if (_parameters.Exists(existing => existing.Name == parameter.Name))
        {
            throw new ArgumentException($"The parameter '{parameter.Name}' already exists.", nameof(parameter));
        }

        _parameters.Add(parameter);
    }

    /// <summary>Returns the ports without the measures that were withdrawn.</summary>
    internal IReadOnlyList<PortInfo> Apply(IReadOnlyList<PortInfo> ports)
    {
        PortInfo Withdraw(PortInfo port) => _excludedMeasures.TryGetValue(port.Name, out var reason)
            ? port with { Aggregation = Aggregation.None, ExclusionReason = reason }
            : port;
        return _excludedMeasures.Count == 0 ? ports : [.. ports.Select(Withdraw)];
    }

    private void Replace(string name, Func<ParameterInfo, ParameterInfo> change)
    {
        var index = _parameters.FindIndex(parameter => parameter.Name == name);
        if (index < 0)
        {
            throw new ArgumentException($"There is no parameter '{name}'.", nameof(name));
        }

        _parameters[index] = change(_parameters[index]);
    }
}

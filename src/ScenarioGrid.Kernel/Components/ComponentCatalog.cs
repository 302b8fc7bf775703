using System.Reflection;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The components, attacks and shocks that a campaign may use, found by attribute in a set of
/// assemblies.</summary>
public sealed partial class ComponentCatalog
{
    private readonly Dictionary<string, ComponentKind> _components = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ComponentKind> _shocks = new(StringComparer.Ordinal);
    private readonly List<string> _skipped = [];
    private readonly bool _validatesKinds;

    /// <summary>Scans assemblies for public classes with a <see cref="ComponentAttribute"/> or a
    /// <see cref="ShockAttribute"/>.</summary>
    /// <exception cref="InvalidOperationException">Two classes declare the same kind name, or a class does not have the
    /// base class or the single public constructor that its attribute requires.</exception>
    public ComponentCatalog(params IReadOnlyList<Assembly> assemblies)
        : this(assemblies, validatesKinds: true)
    {
    }

    private ComponentCatalog(IReadOnlyList<Assembly> assemblies, bool validatesKinds)
    {
        ArgumentNullException.ThrowIfNull(assemblies);
        _validatesKinds = validatesKinds;
        Assemblies = [.. assemblies.Distinct()];
        foreach (var type in Assemblies.SelectMany(assembly => assembly.GetExportedTypes()))
        {
            if (type.GetCustomAttribute<ComponentAttribute>() is { } component)
            {
                Add(_components, type, typeof(Component), () => ComponentKind.FromType(type, component));
            }
            else if (type.GetCustomAttribute<ShockAttribute>() is { } shock)
            {
                Add(_shocks, type, typeof(Shock), () => ComponentKind.FromType(type, shock));
            }
            else if (!type.IsAbstract && (type.IsSubclassOf(typeof(Component)) || type.IsSubclassOf(typeof(Shock))))
            {
                _skipped.Add($"{type.FullName}: no [Component] or [Shock] attribute");
            }
        }
    }

    /// <summary>The assemblies that were scanned. They are part of the engine version.</summary>
    public IReadOnlyList<Assembly> Assemblies { get; }

    /// <summary>The components by kind name, including attacks.</summary>
    public IReadOnlyDictionary<string, ComponentKind> Components => _components;

    /// <summary>The shocks by kind name.</summary>
    public IReadOnlyDictionary<string, ComponentKind> Shocks => _shocks;

    /// <summary>The classes that derive from a component or shock but were left out, each with the reason.</summary>
    public IReadOnlyList<string> Skipped => _skipped;

    /// <summary>The protocols that components name in a <see cref="ProtocolAttribute"/>.</summary>
    /// <remarks>A protocol or venue precedes the oracles and markets that it reads, and a later version precedes an
    /// earlier one.</remarks>
    public IReadOnlyList<ProtocolMatch> Protocols => field ??= [.. _components.Values.SelectMany(ReadProtocols)
        .OrderByDescending(match => match.Kind.Stage).ThenByDescending(match => match.Name, StringComparer.Ordinal)];

    /// <summary>Scans assemblies whose kinds are known to be valid. Each kind is read when it is first used.</summary>
    /// <remarks>Reading all built-in kinds takes about a second, and most campaigns use only a few of them.</remarks>
    public static ComponentCatalog FromValidated(params IReadOnlyList<Assembly> assemblies) =>
        new(assemblies, validatesKinds: false);

    /// <summary>Returns the kinds that model a protocol such as "chainlink", the main one first.</summary>
    public IReadOnlyList<ComponentKind> FindByProtocol(string name) =>
        [.. MatchProtocol(name).Select(match => match.Kind).Distinct()];

    /// <summary>Returns the entries of <see cref="Protocols"/> for a name, ignoring case and punctuation.</summary>
    /// <remarks>A name without a version, or with an unknown one, matches all versions.</remarks>
    public IReadOnlyList<ProtocolMatch> MatchProtocol(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var exact = Protocols.Where(match => Normalise(match.Name) == Normalise(name)).ToList();
        return exact.Count > 0 ? exact : [.. Protocols.Where(match => TrimVersion(match.Name) == TrimVersion(name))];
    }

    private static IEnumerable<ProtocolMatch> ReadProtocols(ComponentKind kind) =>
        from attribute in kind.Type.GetCustomAttributes<ProtocolAttribute>()
        from name in attribute.Names
        select new ProtocolMatch(name, kind, attribute.Scope);

    private static string Normalise(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private static string TrimVersion(string name) => VersionSuffix().Replace(Normalise(name), "");

    [GeneratedRegex("v?[0-9]{1,2}$")]
    private static partial Regex VersionSuffix();

    private void Add(Dictionary<string, ComponentKind> kinds, Type type, Type baseType, Func<ComponentKind> read)
    {
        if (!type.IsSubclassOf(baseType) || type.IsAbstract || type.GetConstructors().Length != 1)
        {
            throw new InvalidOperationException(
                $"{type.FullName} must be a {baseType.Name} with one public constructor");
        }

        var kind = ReadKind(type, read);
        if (!kinds.TryAdd(kind.Name, kind))
        {
            throw new InvalidOperationException(
                $"{type.FullName} and {kinds[kind.Name].Type.FullName} both declare the kind '{kind.Name}'");
        }
    }

    /// <summary>Reads a kind. This runs its constructor, whose exception would not name the class.</summary>
    private ComponentKind ReadKind(Type type, Func<ComponentKind> read)
    {
        try
        {
            var kind = read();
            if (_validatesKinds)
            {
                kind.Validate();
            }

            return kind;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var cause = e.GetBaseException();
            var message = cause is InvalidOperationException
                ? cause.Message
                : $"{cause.GetType().Name}: {cause.Message}";
            throw new InvalidOperationException($"{type.FullName} is not a valid kind: {message}", e);
        }
    }
}

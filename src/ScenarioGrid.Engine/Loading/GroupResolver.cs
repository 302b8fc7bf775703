using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The expansion of the patterns of one campaign into the names of their members.</summary>
/// <param name="instances">The names of the declared instances.</param>
/// <param name="problems">The collector of errors.</param>
internal sealed class GroupResolver(IEnumerable<string> instances, DiagnosticBag problems)
{
    private readonly string[] _instances = [.. instances.Order(StringComparer.Ordinal)];

    /// <summary>The names that patterns may still add. They cannot describe more than a file could list.</summary>
    private int _remaining = SpecReader.MaxNodes;

    /// <summary>Returns a name for each member, in ordinal order, or none after reporting an error.</summary>
    /// <param name="at">The location of errors.</param>
    /// <param name="name">A name such as "pool-*.fee". One without a pattern is returned unchanged.</param>
    /// <param name="stresses">
    /// The stress entries, which count only if no instance matches. Otherwise "chain-*" would include a chain-halt.
    /// </param>
    /// <param name="except">An instance that is not a member, or null.</param>
    public string[] Expand(SpecNode at, string name, IEnumerable<string>? stresses = null, string? except = null)
    {
        if (!NamePattern.IsGroup(name))
        {
            return [name];
        }

        if (_remaining < 0)
        {
            return [];
        }

        var pattern = NamePattern.GetOwner(name);
        bool IsMember(string other) => other != except && NamePattern.Matches(pattern, other);
        var members = Array.FindAll(_instances, IsMember);
        members = members.Length > 0 ? members : [.. (stresses ?? []).Where(IsMember).Order(StringComparer.Ordinal)];
        _remaining -= members.Length;
        if (_remaining < 0)
        {
            problems.Add(at, "SPEC_NODES",
                $"the groups stand for more than {SpecReader.MaxNodes} names in all; use fewer or smaller groups");
            return [];
        }

        if (members.Length == 0)
        {
            var known = string.Join(", ", _instances.Where(other => other != except).Take(20));
            problems.Add(
                at, "UNKNOWN_REF", $"{Diagnostic.Quote(pattern)} matches no instance; correct it (known: {known})");
        }

        return Array.ConvertAll(members, member => NamePattern.WithOwner(name, member));
    }

    /// <summary>Returns a copy of a value for each member, at the same location.</summary>
    public IEnumerable<SpecScalar> Expand(
        SpecScalar value, IEnumerable<string>? stresses = null, string? except = null)
    {
        SpecScalar Copy(string text) =>
            new(null, "", value.File, value.Line, value.Column, text, value.IsPlain, textColumn: 0);
        return NamePattern.IsGroup(value.Text) ? Expand(value, value.Text, stresses, except).Select(Copy) : [value];
    }
}

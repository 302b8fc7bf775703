using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The expansion of the patterns of one campaign into the names of their members.</summary>
/// <param name="instances">The names of the declared instances.</param>
/// <param name="problems">The collector of errors.</param>
internal sealed class GroupResolver(IEnumerable<string> instances, DiagnosticBag problems)
{
    /// <summary>The most names that the patterns of a campaign may stand for.</summary>
    private const int MaxMembers = 40_000;

    /// <summary>The most names that are tested against patterns. It bounds the time to load.</summary>
    private const int MaxComparisons = 2_000_000;

    private readonly string[] _instances = [.. instances.Order(StringComparer.Ordinal)];
    private int _members;
    private int _comparisons;

    private bool IsExhausted => _members > MaxMembers || _comparisons > MaxComparisons;

    /// <summary>Returns true if the campaign declares an instance of this name.</summary>
    public bool IsDeclared(string name) => Array.BinarySearch(_instances, name, StringComparer.Ordinal) >= 0;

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

        if (IsExhausted)
        {
            return [];
        }

        var pattern = NamePattern.GetOwner(name);
        bool IsMember(string other) => other != except && NamePattern.Matches(pattern, other);
        var candidates = FindWithPrefix(pattern.Split('*')[0]);
        var members = Array.FindAll(candidates, IsMember);
        members = members.Length > 0 ? members : [.. (stresses ?? []).Where(IsMember).Order(StringComparer.Ordinal)];
        _members += members.Length;
        _comparisons += candidates.Length;
        if (IsExhausted)
        {
            problems.Add(at, "SPEC_NODES", _members > MaxMembers
                ? $"the groups stand for more than {MaxMembers} names in all; use fewer or smaller groups"
                : $"the patterns need more than {MaxComparisons} comparisons with names; use fewer patterns, or "
                    + "write more of each name before the first *");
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

    private string[] FindWithPrefix(string prefix)
    {
        var position = Array.BinarySearch(_instances, prefix, StringComparer.Ordinal);
        var following = _instances.Skip(position < 0 ? ~position : position);
        return [.. following.TakeWhile(name => name.StartsWith(prefix, StringComparison.Ordinal))];
    }
}

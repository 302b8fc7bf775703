using System.Reflection;
using ScenarioGrid.Testing.Connections;
using ScenarioGrid.Testing.Convergence;
using ScenarioGrid.Testing.PropertyChecks;

namespace ScenarioGrid.Testing;

/// <summary>Checks the properties that the engine requires of every component, attack and shock.</summary>
/// <remarks>
/// <para>
/// The checks run the kind alone on generated parameters and inputs. The scenarios depend only on the kind and the
/// catalog, so a failure repeats in every run. In half of them, the ticks differ in length. A component must satisfy
/// these properties:
/// </para>
/// <list type="bullet">
/// <item>Runs are bit-for-bit reproducible, whatever the block size, and also after a checkpoint is restored.</item>
/// <item>Calling <see cref="Component.Start(in Tick)"/> again changes nothing.</item>
/// <item>No path depends on another path.</item>
/// <item>All values are finite, and outputs stay within their declared bounds.</item>
/// <item>Every balance changes by its inflows minus its outflows.</item>
/// <item>A step allocates no memory.</item>
/// <item>Every parameter affects an output in some scenario.</item>
/// <item>Every duration, bound, final loss and buffer declares its effect on risk.</item>
/// <item>A loss that is declared cumulative never shrinks.</item>
/// <item>Results do not depend on the length of the tick. See <see cref="ConvergenceCheck"/>.</item>
/// </list>
/// <para>
/// A shock must target a stress input that exists, be neutral at severity 0, return finite and deterministic values,
/// allocate no memory and use every parameter.
/// </para>
/// </remarks>
/// <example>
/// <code>
/// [Fact]
/// public void The_vault_satisfies_the_common_properties() =>
///     CommonProperties.Verify&lt;Vault&gt;(BuiltInComponents.Assembly);
/// </code>
/// </example>
public static class CommonProperties
{
    /// <summary>Checks all properties of the kind that a class implements.</summary>
    /// <typeparam name="T">A public class with a <c>[Component]</c> or <c>[Shock]</c> attribute.</typeparam>
    /// <param name="partners">
    /// Other assemblies whose components the kind is coupled to. Generated inputs stay within the bounds of their
    /// outputs, and a shock may target their stress inputs. If they include the built-in kinds, every connection of the
    /// kind must also pass the <see cref="ConnectionChecker"/>.
    /// </param>
    /// <exception cref="ArgumentException">The class does not declare a kind.</exception>
    /// <exception cref="ComponentAssertionException">A property is violated. The message lists them all.</exception>
    public static void Verify<T>(params IReadOnlyList<Assembly> partners)
        where T : class
    {
        var catalog = new ComponentCatalog([typeof(T).Assembly, .. partners]);
        var kind = KindLookup.Find(catalog, typeof(T));
        Verify(kind, catalog);
        if (kind.Shock is null && catalog.Shocks.ContainsKey(WellKnownNames.Kinds.ChainHalt))
        {
            var defects = new ConnectionChecker(catalog).Check(kind).Where(result => result.IsDefect).ToList();
            if (defects.Count > 0)
            {
                var others = defects.Skip(1).Select(defect => $"Also {defect.Relation} at {defect.Connection}.");
                throw new ComponentAssertionException(string.Join('\n', others.Prepend(defects[0].ToString())));
            }
        }
    }

    /// <summary>Checks all properties of a kind. Use this overload to test every kind of a catalog.</summary>
    /// <param name="kind">The kind under test.</param>
    /// <param name="catalog">The kinds that it may be coupled to.</param>
    /// <param name="firstScenario">The number of the first random scenario. Change it to draw other scenarios.</param>
    /// <param name="checksConvergence">False if the test calls <see cref="ConvergenceCheck"/> separately.</param>
    /// <exception cref="ComponentAssertionException">A property is violated. The message lists them all.</exception>
    public static void Verify(
        ComponentKind kind, ComponentCatalog catalog, int firstScenario = 1, bool checksConvergence = true)
    {
        var violations = FindViolations(kind, catalog, firstScenario, checksConvergence);
        if (violations.Count > 0)
        {
            throw new ComponentAssertionException(string.Join('\n', violations));
        }
    }

    /// <summary>Returns the first violation of each property that a kind does not satisfy.</summary>
    /// <param name="kind">The kind under test.</param>
    /// <param name="catalog">The kinds that it may be coupled to.</param>
    /// <param name="firstScenario">The number of the first random scenario. Change it to draw other scenarios.</param>
    /// <param name="checksConvergence">False if the test calls <see cref="ConvergenceCheck"/> separately.</param>
    public static IReadOnlyList<PropertyViolation> FindViolations(
        ComponentKind kind, ComponentCatalog catalog, int firstScenario = 1, bool checksConvergence = true)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(catalog);
        var subject = new TestSubject(kind, catalog, firstScenario);
        var results = kind.Shock is null
            ? ComponentProperty.All.Select(property => (property.Name, Details: property.FindViolation(subject)))
            : ShockProperties.All.Select(property => (Name: property.Key, Details: property.Value(kind, catalog)));
        if (kind.Shock is null && checksConvergence && ConvergenceCheck.FindFailures(kind, catalog) is [_, ..] failures)
        {
            results = results.Append((ConvergenceCheck.Name, string.Join('\n', failures)));
        }

        return
        [
            .. from result in results
               where result.Details is not null
               select new PropertyViolation(kind.Name, result.Name, result.Details),
        ];
    }
}

using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The rule that the caps in a snapshot's definition stay unfilled, like those in the files of a book.
/// </summary>
/// <remarks>The merged campaign no longer shows where a value came from, so it must state the switches.</remarks>
/// <param name="name">The name of the instance in the campaign.</param>
/// <param name="reference">The instance as the campaign writes it.</param>
/// <param name="definition">The snapshot's definition.</param>
internal sealed class RegisteredCaps(string name, SpecMap reference, SpecMap definition)
{
    /// <summary>Turns the switches off, unless the campaign itself writes a cap or a term of the book.</summary>
    public void KeepUnfilled(ScenarioTree tree)
    {
        if (tree.GetKind(name) is not { } kind || tree.Find(name) is not SpecMap merged)
        {
            return;
        }

        var registered = InstanceDefinition.Flatten(definition);
        var values = InstanceDefinition.Flatten(merged);
        var changed = values.Except(registered).Select(entry => entry.Key);
        var varied = ScenarioBinder.FindVariedKeys(tree.Root, name);
        string[] own = [.. InstanceDefinition.Flatten(reference).Keys, .. changed, .. varied];
        if (registered.Keys.Any(key => MayFillCap(kind, key)) && !own.Any(key => MayFillCap(kind, key)))
        {
            foreach (var fillSwitch in FillSwitches.List(kind).Except(values.Keys))
            {
                tree.Set($"{ScenarioTree.InstancePrefix}{name}.{fillSwitch}", "false");
            }
        }
    }

    private static bool MayFillCap(ComponentKind kind, string key) =>
        FillSwitches.Find(kind, key) is not null || FillSwitches.IsTermOfBook(key);
}

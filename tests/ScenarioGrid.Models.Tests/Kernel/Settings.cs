using System.Reflection;

namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>Parameters as a campaign file has them: flat, whichever part they belong to.</summary>
public static class Settings
{
    /// <summary>The same parameters with others: <c>p.With(new { KeeperLatency = 0 })</c>.</summary>
    /// <param name="parameters">Parameters of a component.</param>
    /// <param name="changes">Names with numbers in base units, or choices.</param>
    public static T With<T>(this T parameters, object changes)
        where T : notnull => changes.GetType().GetProperties().Aggregate(parameters, (record, change) =>
            (T?)Changed(record, change.Name, change.GetValue(changes)!)
                ?? throw new ArgumentException($"{typeof(T).FullName} has no {change.Name}", nameof(changes)));

    private static object? Changed(object record, string name, object value)
    {
        foreach (var property in record.GetType().GetProperties().Where(p => p.CanWrite))
        {
            var isGroup = property.PropertyType.IsAssignableTo(typeof(PartParameters));
            var changed = isGroup ? Changed(property.GetValue(record)!, name, value)
                : property.Name != name ? null
                : value is Enum ? value
                : Activator.CreateInstance(property.PropertyType, Convert.ToDouble(value, null));
            if (changed is not null)
            {
                var copy = record.GetType().GetMethod("<Clone>$")!.Invoke(record, null)!;
                property.SetValue(copy, changed);
                return copy;
            }
        }

        return null;
    }
}

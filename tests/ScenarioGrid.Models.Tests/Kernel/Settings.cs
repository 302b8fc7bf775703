using System.Reflection;

namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>
/// Sets parameters by their flat names, as a campaign file does, regardless of the part that declares them.
/// </summary>
public static class Settings
{
    /// <summary>
    /// Returns a copy of the parameters with some values changed, as in <c>p.With(new { KeeperLatency = 0 })</c>.
    /// </summary>
    /// <param name="parameters">Parameters of a component.</param>
    /// <param name="changes">Anonymous object with the new values, as numbers in base units or enum values.</param>
    public static T With<T>(this T parameters, object changes)
        where T : notnull => changes.GetType().GetProperties().Aggregate(parameters, (record, change) =>
            (T?)TryChange(record, change.Name, change.GetValue(changes)!)
                ?? throw new ArgumentException($"{typeof(T).FullName} has no {change.Name}", nameof(changes)));

    private static object? TryChange(object record, string name, object value)
    {
        foreach (var property in record.GetType().GetProperties().Where(p => p.CanWrite))
        {
            object? changed = null;
            if (property.PropertyType.IsAssignableTo(typeof(PartParameters)))
            {
                changed = TryChange(property.GetValue(record)!, name, value);
            }
            else if (property.Name == name)
            {
                changed = value is Enum
                    ? value
                    : Activator.CreateInstance(property.PropertyType, Convert.ToDouble(value, null));
            }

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

using System.Globalization;

namespace ScenarioGrid.Testing;

/// <summary>
/// Sets parameters by their flat names, as a campaign file does, regardless of the part that declares them.
/// </summary>
public static class ParameterExtensions
{
    /// <summary>
    /// Returns a copy of the parameters with some values changed, as in <c>p.With(new { KeeperLatency = 0 })</c>.
    /// </summary>
    /// <param name="parameters">Parameters of a component.</param>
    /// <param name="changes">
    /// Anonymous object with the new values, as numbers in base units, booleans or enum values.
    /// </param>
    /// <exception cref="ArgumentException">There is no parameter with one of the names.</exception>
    public static T With<T>(this T parameters, object changes)
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(changes);
        var result = parameters;
        foreach (var change in changes.GetType().GetProperties())
        {
            result = (T?)TryChange(result, change.Name, change.GetValue(changes)!)
                ?? throw new ArgumentException($"{typeof(T).FullName} has no {change.Name}.", nameof(changes));
        }

        return result;
    }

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
                changed = value is Enum or bool
                    ? value
                    : Activator.CreateInstance(
                        property.PropertyType, Convert.ToDouble(value, CultureInfo.InvariantCulture));
            }

            if (changed is not null)
            {
                // This compiler-generated method implements the "with" expression of a record.
                var copy = record.GetType().GetMethod("<Clone>$")!.Invoke(record, null)!;
                property.SetValue(copy, changed);
                return copy;
            }
        }

        return null;
    }
}
